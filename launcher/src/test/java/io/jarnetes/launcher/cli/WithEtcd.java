package io.jarnetes.launcher.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.launcher.Commands;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** An etcd in this process for all tests of a class, and the commands that write and read it. */
public @TestInstance(TestInstance.Lifecycle.PER_CLASS) @SuppressWarnings(
        "NullAway.Init") // set before all tests
abstract class WithEtcd {
    private static final byte[] AES_KEY = new byte[32];

    private Map<String, String> env;
    private Server etcd;

    public Path dir;

    @BeforeAll
    void startEtcd(@TempDir Path folder) {
        dir = folder;
        etcd = Server.start(ServerProgram.OURS, Place.at(dir.resolve("etcd")));
        env = Map.of("ETCDCTL_ENDPOINTS", etcd.place().clientUrl());
    }

    @AfterAll
    void stop() {
        etcd.close();
    }

    /** The flag for a file with the key of {@link #encrypted}. */
    public String withKeys() throws Exception {
        return "--encryption-provider-config="
                + Files.writeString(
                        dir.resolve("keys.yaml"),
                        """
                        apiVersion: apiserver.config.k8s.io/v1
                        kind: EncryptionConfiguration
                        resources:
                        - resources: [secrets]
                          providers:
                          - aescbc: {keys: [{name: key1, secret: "%s"}]}
                        """
                                .formatted(Base64.getEncoder().encodeToString(AES_KEY)));
    }

    public String save(String name) throws Exception {
        etcdctl("", "snapshot save", dir.resolve(name).toString());
        return dir.resolve(name).toString();
    }

    public static String encrypted(String plain) throws Exception {
        Cipher aes = Cipher.getInstance("AES/CBC/PKCS5Padding");
        aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(AES_KEY, "AES"));
        return "k8s:enc:aescbc:v1:key1:"
                + new String(aes.getIV(), ISO_8859_1)
                + new String(aes.doFinal(plain.getBytes(ISO_8859_1)), ISO_8859_1);
    }

    public void put(String key, String value) throws Exception {
        etcdctl(value, "put " + key);
    }

    /** Stores an object as JSON, which the last two arguments continue, with single quotes. */
    public void store(String key, String type, String metadata, String rest) throws Exception {
        String[] words = type.split(" ");
        String name = key.substring(key.lastIndexOf('/') + 1);
        put(
                "/registry/" + key,
                "{'apiVersion':'%s','kind':'%s','metadata':{'name':'%s'%s}%s}"
                        .formatted(words[0], words[1], name, metadata, rest)
                        .replace('\'', '"'));
    }

    public void etcdctl(String input, String line, String... more) throws Exception {
        EtcdctlProgram program =
                new EtcdctlProgram(new ByteArrayInputStream(input.getBytes(ISO_8859_1)));
        String limits = " --dial-timeout=1m --command-timeout=1m";
        Commands.Result result = Commands.run(program, env, words(line + limits, more));
        assertThat(result.status()).as(result.output()).isZero();
    }

    private static String[] words(String line, String... more) {
        return Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new);
    }

    /** The output and the notes of a command. */
    public String registry(String line, String... more) throws Exception {
        boolean files = String.join(" ", more).matches(".*(--snapshot|\\.db .*\\.db).*");
        String[] words = words(line + (files ? "" : " --command-timeout=1m"), more);
        Commands.Result result = Commands.run(new RegistryCommand(), env, words);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    /** The lines of a table, with one space between columns. */
    public List<String> table(String line, String... more) throws Exception {
        return registry(line, more).replaceAll(" +", " ").lines().toList();
    }
}
