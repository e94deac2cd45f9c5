package io.jarnetes.node;

import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any name of an image gets a verdict. */
@Tag("random")
class RandomImagesTest {

    @Test
    void names() {
        RandomInput.ofText(
                        "images",
                        List.of("a.b:5000/c__d/e-f:1.0", "[::1]/a@sha256:" + "0".repeat(64), "a"),
                        List.of("a.", "/", ":", "@", "-", "A", "\n"))
                .feedText(
                        2000,
                        image -> {
                            Images.invalid(image);
                            Images.withTag(image);
                            Images.repository(image);
                        });
    }
}
