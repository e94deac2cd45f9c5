package io.jarnetes.apiserver.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.jarnetes.apiserver.server.OldOrNew;
import io.jarnetes.apiserver.server.TestIdentity;
import io.jarnetes.apiserver.server.authentication.ClientCertificates;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authentication.jwt.AuthenticationFile;
import io.jarnetes.apiserver.server.authentication.jwt.JwtTokens;
import io.jarnetes.apiserver.server.authentication.jwt.TestIssuer;
import io.jarnetes.apiserver.server.authorization.AlwaysAllow;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.authorization.Rules;
import io.jarnetes.apiserver.server.authorization.modes.AuthorizerFile;
import io.jarnetes.apiserver.server.authorization.modes.OrderedAuthorizer;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.encryption.Transformer;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A change of configuration is atomic: while a file is deleted, emptied, half written and at last
 * complete, each request gets the old answer or the new one. The files are JSON, because half of a
 * YAML file may be valid.
 */
@Tag("random")
class ReplacedFilesTest {

    private static final String HEAD = "{\"apiVersion\":\"apiserver.config.k8s.io/v1\",\"kind\":";

    @TempDir Path dir;

    @TestFactory
    Stream<DynamicTest> requestsGetTheOldAnswerOrTheNew() {
        return Seeds.of(
                8,
                seed ->
                        assertDoesNotThrow(() -> {
                            Random random = new Random(new Random(seed).nextLong());
                            switch ((int) (seed % 4)) {
                                case 0 -> clientCa(random);
                                case 1 -> authentication(random);
                                case 2 -> authorization(random);
                                default -> encryption(random);
                            }
                        }));
    }

    private Path file(String text) throws IOException {
        return Files.writeString(dir.resolve("file"), text);
    }

    /**
     * @param look lets the server read the file
     */
    private void replace(
            String text, Random random, Callable<String> question, OldOrNew.Change look)
            throws Exception {
        String before = question.call();
        OldOrNew.check(
                Map.of("question", question),
                () -> {
                    Files.delete(dir.resolve("file"));
                    for (int length :
                            List.of(
                                    -1,
                                    0,
                                    random.nextInt(text.length() - 40),
                                    random.nextInt(text.length() - 40))) {
                        if (length >= 0) {
                            file(text.substring(0, length));
                        }
                        look.make();
                        assertThat(question.call()).as("after %d bytes", length).isEqualTo(before);
                    }
                    file(text);
                    Eventually.until(
                            "the new file",
                            () -> {
                                look.make();
                                return !question.call().equals(before);
                            });
                });
    }

    private void clientCa(Random random) throws Exception {
        Tls.Identity old = TestIdentity.of("old");
        ServerTime time = new ServerTime();
        ClientCertificates cas =
                ClientCertificates.file(file(TestIdentity.authority(old)), time.monotonic());
        Callable<String> question =
                () -> {
                    try {
                        cas.verify(old.chain().subList(0, 1));
                        return "trusted";
                    } catch (CertificateException e) {
                        return "refused";
                    }
                };
        replace(
                TestIdentity.authority(TestIdentity.of("new")),
                random,
                question,
                () -> time.advance(Duration.ofSeconds(2)));
    }

    private void authentication(Random random) throws Exception {
        try (TestIssuer issuer = new TestIssuer()) {
            String text =
                    HEAD
                            + """
                            "AuthenticationConfiguration","jwt":[{"issuer":{"url":"%s","audiences":["a"],
                            "certificateAuthority":"%s"},"claimMappings":{
                            "username":{"claim":"sub","prefix":"MARK"},"groups":{"claim":"sub","prefix":"MARK"}}}]}\
                            """
                                    .formatted(
                                            issuer.url(),
                                            issuer.certificate().replace("\n", "\\n"));
            String token = issuer.token("\"sub\":\"ann\",\"aud\":\"a\",\"exp\":2000");
            Clock clock = Clock.fixed(Instant.ofEpochSecond(1_000), ZoneOffset.UTC);
            try (FollowedConfig<AuthenticationFile> config =
                            new FollowedConfig<>(
                                    file(text),
                                    "it",
                                    bytes -> AuthenticationFile.parse(bytes, List.of()),
                                    AuthenticationFile::checkSuccessor);
                    JwtTokens tokens = new JwtTokens(config, JwtTokens.ALGORITHMS, clock)) {
                Callable<String> question =
                        () -> tokens.authenticate(token, List.of()).orElseThrow().user().toString();
                replace(
                        text.replace("\"MARK\"", "\"new\""),
                        random,
                        question,
                        () -> config.check(Log.none()));
            }
        }
    }

    private void authorization(Random random) throws Exception {
        String text =
                HEAD
                        + """
                        "AuthorizationConfiguration","authorizers":[
                        {"type":"%s","name":"first"},{"type":"%s","name":"second"}]}\
                        """;
        Attributes asked = Attributes.path(new UserInfo("ann", List.of()), "get", "/");
        try (FollowedConfig<AuthorizerFile> config =
                        new FollowedConfig<>(
                                file(text.formatted("Node", "RBAC")),
                                "it",
                                AuthorizerFile::parse,
                                AuthorizerFile::checkSuccessor);
                OrderedAuthorizer authorizer =
                        new OrderedAuthorizer(
                                config,
                                Map.of(
                                        "Node",
                                        new Allowing("nodes"),
                                        "RBAC",
                                        new Allowing("roles")),
                                new Metrics(),
                                Log.none())) {
            replace(
                    text.formatted("RBAC", "Node"),
                    random,
                    () -> authorizer.authorize(asked).toString(),
                    () -> config.check(Log.none()));
        }
    }

    private record Allowing(String reason) implements Authorizer {
        @Override
        public Decision authorize(Attributes attributes) {
            return Decision.allow(reason);
        }

        @Override
        public Rules rulesFor(UserInfo user, String namespace) {
            return new AlwaysAllow().rulesFor(user, namespace);
        }
    }

    /** The second step of a key rotation: both keys are known, and change places. */
    private void encryption(Random random) throws Exception {
        List<String> providers = new ArrayList<>();
        for (String name : List.of("a", "b")) {
            byte[] key = new byte[32];
            random.nextBytes(key);
            providers.add(
                    "{\"%s\":{\"keys\":[{\"name\":\"%s\",\"secret\":\"%s\"}]}}"
                            .formatted(
                                    List.of("aescbc", "aesgcm", "secretbox").get(random.nextInt(3)),
                                    name,
                                    Base64.getEncoder().encodeToString(key)));
        }
        String text =
                HEAD
                        + "\"EncryptionConfiguration\",\"resources\":[{\"resources\":[\"secrets\"],\"providers\":%s}]}";
        try (Encryption encryption = Encryption.read(file(text.formatted(providers)))) {
            Transformer secrets = encryption.transformer("", "secrets");
            Callable<String> question =
                    () -> {
                        byte[] stored = secrets.toStorage("plain".getBytes(UTF_8), "key");
                        return new String(stored, UTF_8).split(":", -1)[4]
                                + new String(secrets.fromStorage(stored, "key").bytes(), UTF_8);
                    };
            replace(
                    text.formatted(providers.reversed()),
                    random,
                    question,
                    () -> {
                        try {
                            encryption.reload();
                        } catch (IOException e) {
                            assertThat(e).hasMessageContaining("error");
                        }
                    });
        }
    }
}
