package io.jarnetes.etcd.storage.membership;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damaged JSON of members, as the WAL and snapshots hold it. */
@Tag("random")
class RandomMembersTest {

    private static final byte[] MEMBER =
            "{\"id\":18446744073709551615,\"peerURLs\":[\"http://a:1\"],\"isLearner\":true,\"name\":\"b\",\"clientURLs\":[\"c\"]}"
                    .getBytes(UTF_8);

    private static RandomInput json(String name, byte[] example) {
        return RandomInput.ofText(
                        name,
                        List.of(new String(example, UTF_8)),
                        List.of("[", "{}", "null", "9", "-", "/", "\\\""))
                .refusedWith(IllegalArgumentException.class);
    }

    @Test
    void members() {
        json("members", MEMBER).roundTrip(2000, MemberJson::decode, MemberJson::encode);
    }

    @Test
    void snapshots() {
        V2Snapshot example =
                V2Snapshot.of(List.of(MemberJson.decode(MEMBER)), List.of(7L), "3.5.0");
        json("v2 snapshots", example.encode())
                .roundTrip(2000, json -> V2Snapshot.decode(json).encode(), json -> json);
    }

    @Test
    void aMemberNeedsAnId() {
        assertThatThrownBy(() -> MemberJson.decode("{\"id\":\"a\"}".getBytes(UTF_8)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a member's id should be a whole number");
    }

    @ParameterizedTest
    @CsvSource({"ffffffffffffffff, fg", "Children, Other"})
    void aDamagedMembershipIsRefused(String good, String bad) {
        byte[] json = V2Snapshot.of(List.of(MemberJson.decode(MEMBER)), List.of(), null).encode();
        byte[] damaged = new String(json, UTF_8).replace(good, bad).getBytes(UTF_8);
        assertThatThrownBy(() -> V2Snapshot.decode(damaged))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the v2 store has a damaged membership");
    }
}
