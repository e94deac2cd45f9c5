package io.jarnetes.etcd.server.v3rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeCostTest {
    @ParameterizedTest
    @CsvSource({
        "10, false, success { request_range { range_end: 'z' limit: 1 } }",
        "50000, true, success { request_range { range_end: 'z' limit: 1 } }",
        "50000, false, success { request_range { sort_order: DESCEND } }",
        "10, true, success { request_range { range_end: 'z' limit: 1 sort_order: DESCEND } }",
        "10, true, failure { request_range { range_end: 'z' limit: 1 min_mod_revision: 5 } }",
        "10, true, compare { range_end: 'z' }"
    })
    void readsThatVisitManyKeysLeaveTheEventLoop(long keys, boolean large, String txn)
            throws Exception {
        assertThat(new RangeCost(keys).isLarge(TextFormat.parse(txn, TxnRequest.class)))
                .isEqualTo(large);
    }
}
