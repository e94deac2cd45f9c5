package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.authentication.UnverifiedToken;
import io.jarnetes.apiserver.server.storage.ContinueToken;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.tests.support.RandomInput;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tokens whose JSON is damaged before it is encoded. */
@Tag("random")
class RandomTokensTest {

    private static final List<String> TOKENS =
            List.of("[", "{}", "null", "9", "e9", "-", "../", "/");

    private static String encoded(byte[] json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json);
    }

    @Test
    void continueTokens() {
        RandomInput.ofText(
                        "continue tokens",
                        List.of("{\"v\":\"meta.k8s.io/v1\",\"rv\":12,\"start\":\"a/b\\u0000\"}"),
                        TOKENS)
                .refusedWith(StorageException.class)
                .roundTrip(
                        2000,
                        json -> ContinueToken.decode(encoded(json)),
                        token -> Base64.getUrlDecoder().decode(token.encode()));
    }

    @Test
    void webTokens() {
        RandomInput.ofText(
                        "JWTs",
                        List.of("{\"alg\":\"RS256\",\"kid\":\"a\",\"iss\":\"b\",\"exp\":1}"),
                        TOKENS)
                .feed(
                        2000,
                        json -> {
                            String token = encoded(json) + "." + encoded(json) + ".YQ";
                            UnverifiedToken.issuer(token);
                            UnverifiedToken.parse(token).ifPresent(UnverifiedToken::keyId);
                        });
    }
}
