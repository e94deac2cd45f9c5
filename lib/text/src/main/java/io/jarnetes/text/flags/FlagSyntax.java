package io.jarnetes.text.flags;

/** The forms of flags that a program accepts. In all of them, flags may follow other arguments. */
public enum FlagSyntax {
    /**
     * spf13/pflag, for etcdctl and etcdutl: {@code --name value}, {@code -wjson}, {@code -iw json}.
     */
    PFLAG,
    /**
     * For the kube programs, etcd's proxies and our own commands: pflag's forms, and also {@code
     * -help}, {@code -n=} for an empty value, {@code -ffalse} for a switch, and negative numbers as
     * arguments. Errors about a value name the flag only by its long name.
     */
    RELAXED_PFLAG,
    /** Go's flag package, for etcd: {@code -name} and {@code --name} are the same. */
    GO
}
