package io.jarnetes.apiserver.server.authentication.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer.Answer;
import io.jarnetes.kubemodel.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** An OpenID Connect issuer on loopback that signs any claims. */
public final class TestIssuer implements AutoCloseable {

    private final LoopbackServer server;
    private volatile String groups = "";
    private volatile ECKey key = key("1");

    public TestIssuer() {
        server =
                new LoopbackServer(question ->
                        switch (question.path()) {
                            case "/.well-known/openid-configuration", "/elsewhere" ->
                                    new Answer(
                                            200,
                                            "{\"issuer\":\"%s\",\"jwks_uri\":\"%s/keys\"}"
                                                    .formatted(url(), url()));
                            case "/keys" -> new Answer(200, keys());
                            case "/groups" ->
                                    question.authorization().equals("Bearer access")
                                            ? new Answer(200, groups)
                                            : new Answer(401, "");
                            default -> new Answer(404, "");
                        });
    }

    /** Real issuers publish keys that we can't use, and fields that contradict each other. */
    private String keys() {
        ObjectNode own = Json.parse(key.toPublicJWK().toString()).put("use", "");
        own.putArray("key_ops").add("encrypt").add("other");
        return Json.of("keys", List.of(Json.of("kty", "RSA"), Json.of("kty", "OKP"), own))
                .toString();
    }

    private static ECKey key(String id) {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sets the token that is served at {@code /groups}. */
    void groups(String token) {
        groups = token;
    }

    /** Signs tokens with another key from now on. */
    void changeKey(String id) {
        key = key(id);
    }

    public String url() {
        return server.url();
    }

    /** The certificate in PEM. */
    public String certificate() {
        return server.certificate();
    }

    /** How often the keys were requested. */
    long fetches() {
        return server.asked().stream().filter(each -> each.path().equals("/keys")).count();
    }

    /** A signed token with these claims and the issuer's name. */
    public String token(String claims) {
        return token(new JWSHeader.Builder(JWSAlgorithm.ES256), claims);
    }

    String token(JWSHeader.Builder header, String claims) {
        String payload = "{\"iss\":\"" + url() + "\"," + claims + "}";
        JWSObject token = new JWSObject(header.keyID(key.getKeyID()).build(), new Payload(payload));
        try {
            token.sign(new ECDSASigner(key));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return token.serialize();
    }

    @Override
    public void close() {
        server.close();
    }
}
