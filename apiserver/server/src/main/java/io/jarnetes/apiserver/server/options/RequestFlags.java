package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.formats.regexp.RegexpException;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import java.time.Duration;
import java.util.List;

/** The flags of {@code kube-apiserver} for all requests; errors are upstream's. */
final class RequestFlags {

    private static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(5);
    private static final double MAX_GOAWAY_CHANCE = 0.02;
    private static final String CORS_HELP =
            ", help: List of allowed origins for CORS, comma separated. An allowed origin can be a"
                    + " regular expression to support subdomain matching. If this list is empty CORS"
                    + " will not be enabled. Please ensure each expression matches the entire hostname"
                    + " by anchoring to the start with '^' or including the '//' prefix, and by"
                    + " anchoring to the end with '$' or including the ':' port separator suffix."
                    + " Examples of valid expressions are '//example\\.com(:|$)' and"
                    + " '^https://example\\.com(:|$)'";

    private final Flag<Integer> maxInFlight;
    private final Flag<Integer> maxMutating;
    private final Flag<Duration> timeout;
    private final Flag<Integer> minWatchSeconds;
    private final Flag<Duration> shutdownDelay;
    private final Flag<Duration> livezGrace;
    private final Flag<Double> goawayChance;
    private final Flag<Boolean> priorityAndFairness;
    private final Flag<List<String>> strictTransport;
    private final Flag<List<String>> corsOrigins;

    RequestFlags(Flags flags) {
        maxInFlight = flags.integer("max-requests-inflight", 400, "");
        maxMutating = flags.integer("max-mutating-requests-inflight", 200, "");
        timeout = flags.duration("request-timeout", Duration.ofMinutes(1), "");
        minWatchSeconds = flags.integer("min-request-timeout", 1800, "");
        shutdownDelay = flags.duration("shutdown-delay-duration", Duration.ZERO, "");
        livezGrace = flags.duration("livez-grace-period", Duration.ZERO, "");
        goawayChance = flags.number("goaway-chance", 0, "");
        priorityAndFairness = flags.bool("enable-priority-and-fairness", true, "");
        strictTransport = flags.strings("strict-transport-security-directives", List.of(), "");
        corsOrigins = flags.strings("cors-allowed-origins", List.of(), "");
    }

    void check(List<String> errors) {
        negative(errors, livezGrace.get().isNegative(), "--livez-grace-period", "a ");
        negative(errors, maxInFlight.get() < 0, "--max-requests-inflight", "");
        negative(errors, maxMutating.get() < 0, "--max-mutating-requests-inflight", "");
        if (priorityAndFairness.get() && maxInFlight.get() + maxMutating.get() == 0) {
            errors.add(
                    "invalid configuration: MaxRequestsInFlight=0 and MaxMutatingRequestsInFlight=0;"
                            + " they must add up to something positive");
        }
        negative(errors, timeout.get().isNegative(), "--request-timeout", "");
        if (goawayChance.get() < 0 || goawayChance.get() > MAX_GOAWAY_CHANCE) {
            errors.add("--goaway-chance can not be less than 0 or greater than 0.02");
        }
        negative(errors, minWatchSeconds.get() < 0, "--min-request-timeout", "");
        negative(errors, shutdownDelay.get().isNegative(), "--shutdown-delay-duration", "");
        strictTransport.get().forEach(each -> checkDirective(errors, each));
        corsOrigins.get().forEach(each -> checkOrigin(errors, each));
    }

    private static void negative(List<String> errors, boolean is, String flag, String article) {
        if (is) {
            errors.add(flag + " can not be " + article + "negative value");
        }
    }

    private static void checkDirective(List<String> errors, String directive) {
        if (directive.isBlank()) {
            errors.add("empty value in strict-transport-security-directives");
        } else if (!directive.matches("includeSubDomains|preload|max-age=[^=]*")) {
            errors.add(
                    "--strict-transport-security-directives invalid, allowed values:"
                            + " max-age=expireTime, includeSubDomains, preload. see"
                            + " https://tools.ietf.org/html/rfc6797#section-6.1 for more"
                            + " information");
        }
    }

    private static void checkOrigin(List<String> errors, String origin) {
        if (origin.isEmpty()) {
            errors.add("empty value in --cors-allowed-origins" + CORS_HELP);
            return;
        }
        String wrong = "";
        try {
            GoRegexp.compile(origin);
            boolean start = origin.contains("^") || origin.contains("//");
            boolean end = origin.contains("$") || origin.contains(":");
            if (!start || !end) {
                wrong = "regular expression does not pin to start/end of host in the origin header";
            }
        } catch (RegexpException e) {
            wrong = String.valueOf(e.getMessage());
        }
        if (!wrong.isEmpty()) {
            errors.add(
                    "--cors-allowed-origins has an invalid regular expression: "
                            + wrong
                            + CORS_HELP);
        }
    }

    ApiServerConfig.Requests config() {
        return new ApiServerConfig.Requests(
                maxInFlight.get(),
                maxMutating.get(),
                timeout.get(),
                Duration.ofSeconds(minWatchSeconds.get()),
                shutdownDelay.get(),
                SHUTDOWN_GRACE,
                livezGrace.get(),
                goawayChance.get(),
                priorityAndFairness.get(),
                String.join("; ", strictTransport.get()),
                corsOrigins.get().stream().map(GoRegexp::compile).toList());
    }
}
