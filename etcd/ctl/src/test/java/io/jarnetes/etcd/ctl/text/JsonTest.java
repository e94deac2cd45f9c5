package io.jarnetes.etcd.ctl.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseOp;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void writesMessagesAsGogoDoes() {
        RangeResponse range =
                RangeResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setMemberId(-1).setRevision(2))
                        .addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("foo")))
                        .build();
        assertThat(Json.of(range))
                .isEqualTo(
                        "{\"header\":{\"member_id\":18446744073709551615,\"revision\":2},"
                                + "\"kvs\":[{\"key\":\"Zm9v\"}]}");
        assertThat(
                        Json.of(
                                ResponseOp.newBuilder()
                                        .setResponseRange(range.toBuilder().clear())
                                        .build()))
                .isEqualTo("{\"Response\":{\"response_range\":{}}}");
    }

    @Test
    void escapesHtmlCharacters() {
        assertThat(Json.of("<a&b>\u0001\u00ff\n"))
                .isEqualTo("\"\\u003ca\\u0026b\\u003e\\u0001\\ufffd\\n\"");
    }
}
