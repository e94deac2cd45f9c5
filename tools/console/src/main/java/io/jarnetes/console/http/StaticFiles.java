package io.jarnetes.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.net.server.ResponseWriter;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the page and its libraries from the class path. They hold nothing of the cluster. */
final class StaticFiles {
    private static final String PAGE = "/io/jarnetes/console/web";
    private static final String INDEX = "/index.html";
    private static final String LIBRARIES = "/META-INF/resources";

    /** No name begins with a dot, so a path can't leave its folder. */
    private static final Pattern FILE = Pattern.compile("(/[\\w@][\\w@.-]{0,100}){1,12}");

    private static final Map<String, String> TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "mjs", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "json", "application/json",
                    "svg", "image/svg+xml",
                    "png", "image/png",
                    "woff2", "font/woff2");

    private static final Pattern IMPORT_MAP =
            Pattern.compile("(?s)<script type=\"importmap\">(.*?)</script>");

    private StaticFiles() {}

    static void serve(String method, String path, ResponseWriter response) throws IOException {
        String file = path.equals("/") ? INDEX : path;
        String type = TYPES.get(file.substring(file.lastIndexOf('.') + 1));
        boolean reads = method.equals("GET") || method.equals("HEAD");
        if (!reads || type == null || !FILE.matcher(file).matches()) {
            throw missing();
        }
        String folder = file.startsWith("/webjars/") ? LIBRARIES : PAGE;
        try (InputStream in = StaticFiles.class.getResourceAsStream(folder + file)) {
            if (in == null) {
                throw missing();
            }
            byte[] body = in.readAllBytes();
            Responses.send(response, 200, type, body, file.equals(INDEX) ? policy(body) : Map.of());
        }
    }

    /** An import map has to be inline. Browsers hash it after they have normalised line ends. */
    private static Map<String, String> policy(byte[] page) {
        Matcher map = IMPORT_MAP.matcher(new String(page, UTF_8));
        return map.find() ? Responses.allowing(map.group(1).replace("\r\n", "\n")) : Map.of();
    }

    private static ConsoleException missing() {
        return new ConsoleException(Code.NOT_FOUND, "there is no such file; the console is at /");
    }
}
