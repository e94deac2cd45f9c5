package io.jarnetes.base.compatibility;

import io.jarnetes.base.KubernetesBuild;

/**
 * The minor versions of Kubernetes that a server goes by, such as 33 for 1.33.
 *
 * @param emulated decides which resources are served
 * @param minCompatibility the oldest release that must be able to run new CEL expressions
 */
public record EffectiveVersion(int emulated, int minCompatibility) {

    static final int OLDEST = 33;
    public static final int NEWEST = Integer.parseInt(KubernetesBuild.MINOR);
    public static final EffectiveVersion DEFAULT = new EffectiveVersion(NEWEST, NEWEST - 1);

    public boolean isOlder() {
        return emulated < NEWEST;
    }

    /** The emulated version, such as {@code 1.33}. */
    public String text() {
        return KubernetesBuild.MAJOR + "." + emulated;
    }
}
