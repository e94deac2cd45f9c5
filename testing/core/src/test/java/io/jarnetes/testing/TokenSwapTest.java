package io.jarnetes.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TokenSwapTest {

    @Test
    void onlyTheTokenChangesWhereverTheStreamIsCut() {
        String text =
                "Authorization: Bearer #\r\nÿ abc Authorization: Bearer abd\r\nauthorization: Bearer #\r\n\r\nAuth";
        String sent = text.replace("#", "abc");
        for (int cut = 0; cut <= sent.length(); cut++) {
            TokenSwap swap = new TokenSwap("abc", "secret");
            StringBuilder received = new StringBuilder();
            for (String part : List.of(sent.substring(0, cut), sent.substring(cut))) {
                received.append(
                        new String(
                                swap.next(part.getBytes(ISO_8859_1), part.length()), ISO_8859_1));
            }
            assertThat(received.toString()).isEqualTo(text.replace("#", "secret"));
        }
    }
}
