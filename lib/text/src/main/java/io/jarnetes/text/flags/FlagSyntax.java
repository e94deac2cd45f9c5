package io.jarnetes.text.flags;

/** The forms of flags that a program accepts. In all of them, flags may follow other arguments. */
public enum FlagSyntax {
    /**
     * spf13/pflag, for all programs but etcd: {@code --name value}, {@code -wjson}, {@code -iw
     * json}.
     */
    PFLAG,
    /** Go's flag package, for etcd: {@code -name} and {@code --name} are the same. */
    GO
}
