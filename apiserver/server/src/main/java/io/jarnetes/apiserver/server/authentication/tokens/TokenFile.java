package io.jarnetes.apiserver.server.authentication.tokens;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Static tokens ({@code --token-auth-file}): lines of {@code token,user,uid,"group1,group2"}. Read
 * once, as upstream does.
 */
public final class TokenFile implements TokenAuthenticator {

    /** A column of CSV, quoted or plain, and the comma after it. */
    private static final Pattern COLUMN =
            Pattern.compile("\\G\\s*+(?:\"((?:[^\"]++|\"\")*+)\"\\s*+|([^\",]*+))(,|$)");

    private final Map<String, UserInfo> users;

    private TokenFile(Map<String, UserInfo> users) {
        this.users = Map.copyOf(users);
    }

    /**
     * @throws IOException when it can't be read, or a line has fewer than three columns
     */
    public static TokenFile read(Path file) throws IOException {
        Map<String, UserInfo> users = new HashMap<>();
        int number = 0;
        for (String line : SavedText.read(file).lines().toList()) {
            List<String> columns = columns(line, file + ", line " + ++number);
            if (line.isBlank() || columns.getFirst().isEmpty()) {
                continue;
            }
            if (columns.size() < 3) {
                throw new IOException(
                        "token file '"
                                + file
                                + "' must have at least 3 columns (token, user name, user uid),"
                                + " found "
                                + columns.size()
                                + " in line "
                                + number
                                + (line.matches(".*[;\t].*") ? ": separate them with commas" : ""));
            }
            List<String> groups =
                    columns.size() < 4 || columns.get(3).isEmpty()
                            ? List.of()
                            : List.of(columns.get(3).split(","));
            users.put(
                    columns.getFirst(),
                    new UserInfo(columns.get(1), columns.get(2), groups, Map.of()));
        }
        return new TokenFile(users);
    }

    private static List<String> columns(String line, String where) throws IOException {
        List<String> columns = new ArrayList<>();
        Matcher column = COLUMN.matcher(line);
        while (column.find()) {
            String quoted = column.group(1);
            columns.add(quoted == null ? column.group(2).strip() : quoted.replace("\"\"", "\""));
            if (column.group(3).isEmpty()) {
                return columns;
            }
        }
        throw new IOException(
                where
                        + ": extraneous or missing \": quote whole columns, and separate them with commas");
    }

    @Override
    public Optional<Authentication> authenticate(String token, List<String> audiences) {
        return Optional.ofNullable(users.get(token)).map(Authentication::new);
    }
}
