package io.jarnetes.apiserver.server.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.text.flags.FlagException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FlagWarningsTest {

    private static List<String> warnings(String words) throws FlagException {
        ApiServerFlags flags = new ApiServerFlags();
        flags.parse(Stream.of(words.split(" ")).map(word -> "--" + word).toList());
        return flags.warnings();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "profiling watch-cache=true contention-profiling=false vmodule=",
                "storage-initialization-timeout=60s shutdown-watch-termination-grace-period=0",
                "emulated-version=1.36 min-compatibility-version=1.33",
                "emulated-version=",
                "profiling=false enable-aggregator-routing permit-address-sharing",
                "runtime-config=batch/v1/cronjobs=false,/v1/pods=0",
                "feature-gates=WatchList=false,WatchList=true,AllAlpha=false",
                "feature-gates=ReloadKubeletClientCAFile=true,SystemdWatchdog=true",
                "runtime-config=api/beta=true,api/v1=true,resource.k8s.io/v1beta1,gone/v1=false"
            })
    void defaultsAndEffectiveValuesGetNone(String words) throws FlagException {
        assertThat(warnings(words)).isEmpty();
    }

    @Test
    void aKindWithoutValidationIsNamed() throws FlagException {
        assertThat(warnings("runtime-config=internal.apiserver.k8s.io/v1alpha1=true"))
                .singleElement()
                .asString()
                .startsWith("StorageVersion of internal.apiserver.k8s.io/v1alpha1 isn't validated");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "contention-profiling=true",
                "runtime-config=batch/v1/cronjob=false",
                "watch-cache=false",
                "delete-collection-workers=2",
                "log-flush-frequency=often",
                "endpoint-reconciler-type=master-count",
                "feature-gates=WatchList=false",
                "feature-gates=AllBeta=false",
                "emulated-version=1.32",
                "emulated-version=1.37",
                "emulated-version=1.34.3",
                "emulated-version=wardle=1.34",
                "emulated-version=latest",
                "min-compatibility-version=1.37",
                "runtime-config=batch/v1beta1=true"
            })
    void otherValuesAreNamed(String word) throws FlagException {
        assertThat(warnings(word))
                .singleElement()
                .asString()
                .startsWith("--" + word + " has no effect in Jarnetes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.33", "v1.33", "1.33.0", "kube=1.33", "\"kube=v1.33.0-rc.1\""})
    void eachSyntaxChoosesTheVersion(String value) throws FlagException {
        assertThat(warnings("emulated-version=" + value))
                .singleElement()
                .asString()
                .startsWith("--emulated-version=1.33 changes only");
    }

    @Test
    void gatesHaveTheDefaultsAndLocksOfTheEmulatedVersion() throws FlagException {
        assertThat(
                        warnings(
                                "emulated-version=1.33 feature-gates=WatchList=false,ImageVolume=true,JobManagedBy=false,VolumeAttributesClass=false"))
                .filteredOn(text -> text.startsWith("--feature-gates"))
                .containsExactly(
                        "--feature-gates=WatchList=false has no effect in Jarnetes: it stays true, as in 1.36",
                        "--feature-gates=ImageVolume=true has no effect in Jarnetes: it stays true, as in 1.36",
                        "--feature-gates=JobManagedBy=false has no effect in Jarnetes");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    disabled-metrics=a disabled-metrics=b | --disabled-metrics=a,b has no effect
                    runtime-config=batch/v1/cronjobs=yes  | cronjobs=yes counts as false
                    runtime-config=api/beta=on            | api/beta=on counts as false
                    emulated-version=1.32                 | ; using 1.36
                    """)
    void aWarningSaysHowTheValueWasRead(String words, String part) throws FlagException {
        assertThat(warnings(words)).singleElement().asString().contains(part);
    }
}
