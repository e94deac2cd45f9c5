package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/** The account as which a container runs on Windows. */
final class WindowsOptions {

    private static final int MAX_CREDENTIALS_BYTES = 64 * 1024;
    private static final int MAX_DOMAIN_BYTES = 255;
    private static final int MAX_USER_BYTES = 104;
    private static final String NOT_IN_USERS = "\"/\\:;|=,+*?<>@[]";
    private static final Pattern NET_BIOS = Pattern.compile("(?!\\.)[^\\\\/:*?\"<>|]{1,15}");
    private static final Pattern DNS_LABEL = Pattern.compile("(?!-)[a-zA-Z0-9-]{1,63}(?<!-)");

    private WindowsOptions() {}

    static void validate(Field options) {
        options.at("gmsaCredentialSpecName").ifSet(NameRules::dns1123Subdomain);
        Field credentials = options.at("gmsaCredentialSpec");
        if (credentials.set() && credentials.empty()) {
            credentials.invalid("gmsaCredentialSpec cannot be an empty string");
        } else if (credentials.bytes() > MAX_CREDENTIALS_BYTES) {
            credentials.invalid("gmsaCredentialSpec size must be under 64 KiB");
        }
        Field name = options.at("runAsUserName");
        if (name.set()) {
            account(name);
        }
    }

    private static void account(Field name) {
        String[] parts = name.text().split("\\\\", -1);
        if (name.empty()) {
            name.invalid("runAsUserName cannot be an empty string");
        } else if (name.text().chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
            name.invalid("runAsUserName cannot contain control characters");
        } else if (parts.length > 2) {
            name.invalid("runAsUserName cannot contain more than one backslash");
        } else {
            if (parts.length == 2) {
                domain(name, parts[0]);
            }
            user(name, parts[parts.length - 1]);
        }
    }

    private static void domain(Field name, String domain) {
        if (domain.length() > MAX_DOMAIN_BYTES) {
            name.invalid("runAsUserName's Domain length must be under 256 characters");
        }
        if (!NET_BIOS.matcher(domain).matches()
                && !Arrays.stream(domain.split("\\.", -1)).allMatch(DNS_LABEL.asMatchPredicate())) {
            name.invalid("runAsUserName's Domain doesn't match the NetBios nor the DNS format");
        }
    }

    private static void user(Field name, String user) {
        if (user.isEmpty()) {
            name.invalid("runAsUserName's User cannot be empty");
        } else if (user.getBytes(StandardCharsets.UTF_8).length > MAX_USER_BYTES) {
            name.invalid("runAsUserName's User length must not be longer than 104 characters");
        }
        if (user.matches("[. ]+")) {
            name.invalid("runAsUserName's User cannot contain only periods or spaces");
        }
        if (user.chars().anyMatch(c -> NOT_IN_USERS.indexOf(c) >= 0)) {
            name.invalid(
                    "runAsUserName's User cannot contain the following characters: "
                            + NOT_IN_USERS);
        }
    }
}
