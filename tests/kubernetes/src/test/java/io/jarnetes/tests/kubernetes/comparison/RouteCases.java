package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.tests.kubernetes.comparison.RouteWorld.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Generates requests: a path that makes sense, with words inserted, dropped or replaced. */
final class RouteCases {

    record Request(String method, String target, Map<String, String> headers, String body) {
        @Override
        public String toString() {
            return method + " " + target + " " + headers + " " + body;
        }
    }

    private static final String OTHER_PATHS =
            """
            / /api /api/v1 /apis /apis/apps /apis/apps/v1 /apis/routes.test /apis/routes.test/v1
            /version /healthz /healthz/ping /livez /readyz/ping /openapi/v3 /openid/v1/jwks /logs
            /.well-known/openid-configuration /metrics/slis /index.html /apis/apps/v9 /api/v9\
            """;

    /** {@code @} stands for the round's tag, and {@code ~} for nothing. */
    private static final String WORDS =
            """
            ~ ~ . .. %2e%2e %25 watch watch proxy namespaces namespaces/@mine namespaces/@other
            status finalize scale secrets @a @b @other @a%2Fstatus @a,metadata.name=@b @a;x %C3%A4\
            """;

    private static final String PARAMETERS =
            """
            watch=1 watch=true watch=False watch= dryRun=All dryRun=x limit=x limit=1 export=true
            fieldSelector=metadata.name=@a fieldSelector=metadata.name==@a
            fieldSelector=metadata.name!=@a fieldSelector=metadata.name=@a+
            fieldSelector=metadata.name=@a,metadata.name=@b fieldSelector=metadata.name=@a,x
            fieldSelector=metadata.name!=x%5C,metadata.name=@a fieldSelector=metadata.namespace=@other
            labelSelector=a=b labelSelector=( timeout=x timeoutSeconds=x force=true namespace=@other
            name=@b watch=1;a propagationPolicy=x fieldValidation=x resourceVersionMatch=Exact\
            """;

    private static final String ACCEPTS =
            """
            application/json;as=Table;v=v1;g=meta.k8s.io application/json;as=Table;v=v1;g=meta.k8s.io
            application/json;as=Nothing;v=v1;g=meta.k8s.io application/json;v=v1 text/html */* ;
            application/json;stream=x\
            """;

    private final SplittableRandom random;
    private final String tag;
    private int count;

    RouteCases(long seed, RouteWorld world) {
        this.random = new SplittableRandom(seed);
        this.tag = world.tag();
    }

    Request next() {
        Kind kind = pick(chance(8) ? RouteWorld.REVIEWS : RouteWorld.STORED);
        String name = pick("@a @a @b @new");
        String method =
                pick(
                        chance(8)
                                ? "HEAD OPTIONS TRACE get"
                                : "GET GET GET POST PUT PATCH PATCH DELETE");
        boolean resource = !chance(10);
        String path =
                resource ? kind.root() + damaged(path(kind, name)) : damaged(pick(OTHER_PATHS));
        Map<String, String> headers = new TreeMap<>();
        if (!chance(1)) {
            headers.put(
                    "Authorization",
                    "Bearer " + pick("admin admin admin bob bob bob eve eve eve node-1"));
        }
        if (resource && chance(10)) {
            headers.put("Accept", pick(ACCEPTS));
        }
        String body = "";
        if (method.startsWith("P")) {
            headers.put(
                    "Content-Type",
                    "application/" + (method.equals("PATCH") ? "merge-patch+json" : "json"));
            body = body(method, kind, name);
        }
        String target = (chance(1) || path.isEmpty() ? "/" : "") + path + query();
        return new Request(
                method, target.replace("@", tag).replace("~", ""), headers, body.replace("@", tag));
    }

    private String path(Kind kind, String name) {
        String path = chance(8) ? "/watch" : "";
        if (chance(kind.namespaced() ? 90 : 25)) {
            path += "/namespaces/" + pick("@mine @mine @mine @other");
        }
        path += "/" + kind.plural();
        if (chance(35)) {
            return path;
        }
        boolean below = !kind.subresources().isEmpty() && chance(50);
        return path + "/" + name + (below ? "/" + pick(kind.subresources()) : "");
    }

    private String damaged(String path) {
        List<String> words = new ArrayList<>(List.of(path.split("/", -1)));
        while (words.size() > 1 && chance(40)) {
            int at = random.nextInt(1, words.size());
            switch (random.nextInt(5)) {
                case 0 -> words.remove(at);
                case 1 -> words.add(at, pick(WORDS));
                case 2 -> words.add(pick(WORDS));
                default -> words.set(at, pick(WORDS));
            }
        }
        return String.join("/", words);
    }

    private String query() {
        List<String> parameters = new ArrayList<>();
        while (chance(30)) {
            parameters.add(pick(PARAMETERS));
        }
        return parameters.isEmpty() ? "" : "?" + String.join("&", parameters);
    }

    /** Each body has a new label, so that every write which is carried out shows in etcd. */
    private String body(String method, Kind kind, String name) {
        String metadata =
                "'labels':{'n':'%d'},'name':'%s'".formatted(count++, chance(10) ? "@b" : name);
        if (chance(10)) {
            metadata += ",'namespace':'@other'";
        }
        return method.equals("PATCH")
                ? RouteWorld.json("{'metadata':{%s}}", metadata)
                : kind.object(metadata);
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private String pick(String words) {
        return pick(List.of(words.split("\\s", -1)));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
