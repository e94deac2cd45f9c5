package io.jarnetes.controllermanager.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.pem.Pem;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class TokenControllerTest {

    private static KeyPair keys(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private static World world(KeyPair keys) {
        String pem = Pem.text("PRIVATE KEY", keys.getPrivate().getEncoded());
        return new World(
                1,
                new Settings(
                        "the CA",
                        null,
                        null,
                        Duration.ofDays(1),
                        pem,
                        Duration.ofSeconds(50),
                        12_500));
    }

    private static void secret(World world, String name, String more) {
        world.put(
                Resource.SECRETS,
                ("{metadata: {namespace: ns, name: %s, annotations:"
                                + " {kubernetes.io/service-account.name: bot%s}}, type:"
                                + " kubernetes.io/service-account-token}")
                        .formatted(name, more));
    }

    private static String data(World world, String secret, String field) {
        return new String(
                Base64.getDecoder().decode(world.get(Resource.SECRETS, secret).text("data", field)),
                StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "RSA, 2048, RS256, SHA256withRSA",
        "EC, 256, ES256, SHA256withECDSAinP1363Format",
        "EC, 384, ES384, SHA384withECDSAinP1363Format",
        "EC, 521, ES512, SHA512withECDSAinP1363Format"
    })
    void signsATokenForASecret(String algorithm, int bits, String name, String signing)
            throws Exception {
        KeyPair keys = keys(algorithm, bits);
        try (World world = world(keys)) {
            KubeObject bot =
                    world.put(Resource.SERVICE_ACCOUNTS, "{metadata: {namespace: ns, name: bot}}");
            secret(world, "t", "");
            world.start(TokenController::start);
            world.until(
                    "the token",
                    () -> !world.get(Resource.SECRETS, "t").text("data", "token").isEmpty());
            assertThat(data(world, "t", "namespace")).isEqualTo("ns");
            assertThat(data(world, "t", "ca.crt")).isEqualTo("the CA");
            assertThat(
                            world.get(Resource.SECRETS, "t")
                                    .annotation("kubernetes.io/service-account.uid"))
                    .isEqualTo(bot.uid());
            String[] parts = data(world, "t", "token").split("\\.");
            ObjectNode header = Json.parse(Base64.getUrlDecoder().decode(parts[0]));
            ObjectNode claims = Json.parse(Base64.getUrlDecoder().decode(parts[1]));
            assertThat(Trees.text(header, "alg")).isEqualTo(name);
            assertThat(Trees.text(claims, "sub")).isEqualTo("system:serviceaccount:ns:bot");
            assertThat(Trees.text(claims, "iss")).isEqualTo("kubernetes/serviceaccount");
            assertThat(Trees.text(claims, "kubernetes.io/serviceaccount/secret.name"))
                    .isEqualTo("t");
            Signature signature = Signature.getInstance(signing);
            signature.initVerify(keys.getPublic());
            signature.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
            assertThat(signature.verify(Base64.getUrlDecoder().decode(parts[2]))).isTrue();
        }
    }

    @Test
    void aTokenSecretIsDeletedWithItsServiceAccount() throws Exception {
        try (World world = world(keys("EC", 256))) {
            world.put(Resource.SERVICE_ACCOUNTS, "{metadata: {namespace: ns, name: bot}}");
            secret(world, "t", "");
            secret(world, "stale", ", kubernetes.io/service-account.uid: another");
            world.put(Resource.SECRETS, "{metadata: {namespace: ns, name: plain}, type: Opaque}");
            world.start(TokenController::start);
            world.until(
                    "the Secret of a previous account to be deleted",
                    () -> world.gone(Resource.SECRETS, "stale"));
            world.until(
                    "the token",
                    () -> !world.get(Resource.SECRETS, "t").text("data", "token").isEmpty());
            world.delete(Resource.SERVICE_ACCOUNTS, "bot");
            world.until("gone", () -> world.gone(Resource.SECRETS, "t"));
            assertThat(world.gone(Resource.SECRETS, "plain")).isFalse();
        }
    }

    /** Data that somebody removes is filled in again; the token stays the same. */
    @Test
    void restoresRemovedData() throws Exception {
        try (World world = world(keys("EC", 256))) {
            world.put(Resource.SERVICE_ACCOUNTS, "{metadata: {namespace: ns, name: bot}}");
            secret(world, "t", "");
            world.start(TokenController::start);
            world.until(
                    "the token",
                    () -> !world.get(Resource.SECRETS, "t").text("data", "token").isEmpty());
            String token = data(world, "t", "token");
            world.edit(Resource.SECRETS, "t", "{data: {ca.crt: null, namespace: null}}");
            world.until("the restored data", () -> data(world, "t", "namespace").equals("ns"));
            assertThat(data(world, "t", "ca.crt")).isEqualTo("the CA");
            assertThat(data(world, "t", "token")).isEqualTo(token);
        }
    }

    @Test
    void aSecretOfARecreatedAccountStaysWhileTheInformerLags() throws Exception {
        try (World world = world(keys("EC", 256))) {
            world.put(Resource.SERVICE_ACCOUNTS, "{metadata: {namespace: ns, name: bot}}");
            world.start(TokenController::start);
            world.server().hold(Resource.SERVICE_ACCOUNTS);
            world.delete(Resource.SERVICE_ACCOUNTS, "bot");
            world.put(
                    Resource.SERVICE_ACCOUNTS,
                    "{metadata: {namespace: ns, name: bot, uid: second}}");
            secret(world, "t", ", kubernetes.io/service-account.uid: second");
            world.until("the token", () -> !data(world, "t", "token").isEmpty());
        }
    }

    @Test
    void anAccountNoLongerListsADeletedToken() throws Exception {
        try (World world = world(keys("EC", 256))) {
            world.put(
                    Resource.SERVICE_ACCOUNTS,
                    "{metadata: {namespace: ns, name: bot}, secrets: [{name: t}, {name: other}]}");
            secret(world, "t", "");
            world.start(TokenController::start);
            world.delete(Resource.SECRETS, "t");
            world.settle();

            assertThat(
                            world.get(Resource.SERVICE_ACCOUNTS, "bot")
                                    .at("secrets")
                                    .findValuesAsString("name"))
                    .containsExactly("other");
        }
    }
}
