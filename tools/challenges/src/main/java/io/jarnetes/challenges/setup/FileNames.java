package io.jarnetes.challenges.setup;

/** Patterns for the files that a challenge may name, relative to the data directory. */
final class FileNames {
    /** The extension rules out folders. On Windows, the excluded names are devices. */
    static final String NAME =
            "(?!(?i:con|prn|aux|nul|com\\d|lpt\\d)\\.)\\w[\\w-]{0,63}(\\.[\\w-]{1,32}){1,3}";

    static final String PKI = "pki/(etcd/)?" + NAME;
    static final String FILES = "files/" + NAME;
    static final String MANIFESTS = "manifests/" + NAME;

    private FileNames() {}
}
