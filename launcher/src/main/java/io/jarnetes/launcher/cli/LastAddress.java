package io.jarnetes.launcher.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of the previous challenge's console. The next one takes it over, so that a student
 * keeps one tab. Other clusters get a new token at each start, but a challenge has only made-up
 * data, and its console runs no programs.
 */
record LastAddress(int port, String token) {

    private static final int MAX_BYTES = 1024;
    private static final Pattern ADDRESS =
            Pattern.compile("http://\\S+:([0-9]{1,5})/\\?token=([\\w-]{16,128})\\s*");

    /** Empty if the file is missing or damaged. */
    static Optional<LastAddress> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(ADDRESS.matcher(new String(in.readNBytes(MAX_BYTES), US_ASCII)))
                    .filter(Matcher::matches)
                    .map(found -> new LastAddress(Integer.parseInt(found.group(1)), found.group(2)))
                    .filter(address -> address.port() <= OwnFlags.LAST_PORT);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Leaves out the token. */
    @Override
    public String toString() {
        return "port " + port;
    }
}
