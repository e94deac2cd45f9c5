package io.jarnetes.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonReaderTest {
    @Test
    void readsWhatServersWrite() {
        assertThat(JsonReader.read(" {\"a\" : [1, true, null, \"x\\u00e9\\n\"], \"b\":{}} "))
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.MAP)
                .containsEntry("b", Map.of())
                .extractingByKey("a")
                .asString()
                .isEqualTo("[1, true, null, x" + Utf8.encode("é") + "\n]");
        for (String text : new String[] {"", "{", "[1,]", "{\"a\"}", "nul", "1 2", "\"\\x\""}) {
            assertThatThrownBy(() -> JsonReader.read(text))
                    .as(text)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
