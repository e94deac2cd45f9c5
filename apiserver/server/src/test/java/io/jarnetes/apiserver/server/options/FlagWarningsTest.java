package io.jarnetes.apiserver.server.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.text.flags.FlagException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which values of flags without effect pass silently, get a warning, or stop the start. */
class FlagWarningsTest {

    private static List<String> warnings(String words) throws FlagException {
        ApiServerFlags flags = new ApiServerFlags();
        String required =
                "etcd-servers=http://127.0.0.1:1 service-account-issuer=https://issuer service-account-signing-key-file=/k ";
        flags.parse(Stream.of((required + words).split(" ")).map(word -> "--" + word).toList());
        flags.config();
        return flags.warnings();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "profiling watch-cache=true contention-profiling=false vmodule=",
                "storage-initialization-timeout=60s shutdown-watch-termination-grace-period=0",
                "emulated-version=1.37 min-compatibility-version=1.33",
                "emulated-version=",
                "advertise-address=127.0.0.1 endpoint-reconciler-type=none",
                "profiling=false enable-aggregator-routing permit-address-sharing",
                "runtime-config=batch/v1/cronjobs=false,/v1/pods=0",
                "feature-gates=WatchList=false,WatchList=true,AllAlpha=false",
                "feature-gates=ReloadKubeletClientCAFile=true,SystemdWatchdog=true",
                "runtime-config=api/beta=true,api/v1=true,resource.k8s.io/v1beta1,extensions/v1beta1=false",
                "feature-gates=ClusterTrustBundle=true,PodCertificateRequest=true,HPAScaleToZero=true",
                "feature-gates=DRAResourcePoolStatus=false,ManifestBasedAdmissionControlConfig=false",
                "feature-gates=MutatingAdmissionPolicy=false runtime-config=admissionregistration.k8s.io/v1/mutatingadmissionpolicies=false",
                "feature-gates=ComponentFlagz=false,RotateKubeletServerCertificate=true",
                "tracing-config-file= tls-curve-preferences= enable-garbage-collector max-connection-bytes-per-sec=0",
                "audit-policy-file= audit-webhook-mode=batch oidc-signing-algs=RS256 oidc-username-claim=sub"
            })
    void defaultsAndEffectiveValuesGetNone(String words) throws FlagException {
        assertThat(warnings(words)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "feature-gates=ClusterTrustBundle=false",
                "runtime-config=networking.k8s.io/v1beta1"
            })
    void anOlderVersionTakesItsOwnSettings(String words) throws FlagException {
        assertThat(warnings("emulated-version=1.36 " + words))
                .isEqualTo(warnings("emulated-version=1.36"));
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
                "watch-cache=false",
                "delete-collection-workers=2",
                "log-flush-frequency=1s",
                "endpoint-reconciler-type=master-count",
                "feature-gates=WatchListClient=false",
                "feature-gates=KubeletInUserNamespace=false"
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
                                "emulated-version=1.33 feature-gates=ImageVolume=true,DynamicResourceAllocation=true,VolumeAttributesClass=false,WinDSR=false"))
                .filteredOn(text -> text.startsWith("--feature-gates"))
                .containsExactly("--feature-gates=WinDSR=false has no effect in Jarnetes");
    }

    @Test
    void aGateThatDoesMoreThanServeItsApiIsRefused() {
        assertThatThrownBy(() ->
                        warnings(
                                "runtime-config=api/beta=true feature-gates=CoordinatedLeaderElection=1"))
                .hasMessageContaining(
                        "--runtime-config alone serves leasecandidates, but none is elected");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    emulated-version=1.32 | emulation version 1.32 is not between [1.33, 1.37.0]
                    emulated-version=1.38 | emulation version 1.38 is not between [1.33, 1.37.0]
                    emulated-version=2.34 | emulation version 2.34 is not between [1.33, 1.37.0]
                    emulated-version=1.34.3 | patch version not allowed, got: kube=1.34.3
                    emulated-version=wardle=1.34 | component not registered: wardle
                    emulated-version=latest | could not parse "latest" as version
                    emulated-version=1.33,1.34 | duplicate version flag, kube=1.33 and kube=1.34
                    min-compatibility-version=1.38 | minCompatibilityVersion version 1.38 is not between [1.32, 1.37]
                    feature-gates=PodLevelResources=false | --feature-gates=PodLevelResources=false is not supported yet by Jarnetes: this feature is always on; remove this setting
                    feature-gates=SidecarContainers=true | unrecognized feature gate: SidecarContainers
                    feature-gates=ManifestBasedAdmissionControlConfig=true | it lacks this feature
                    feature-gates=EvictionRequestAPI=true | EvictionRequestAPI=true is not supported yet by Jarnetes: it lacks
                    feature-gates=ComponentFlagz=true | ComponentFlagz=true is not supported yet
                    feature-gates=AllBeta=false | AllBeta=false is not supported yet
                    feature-gates=AllAlpha=true | AllAlpha=true is not supported yet
                    feature-gates=WatchList=false emulated-version=1.33 | WatchList=false is not supported yet
                    feature-gates=EnvFiles=true emulated-version=1.33 | cannot set feature gate EnvFiles to true, feature is PreAlpha at emulated version 1.33, min compatibility version 1.32
                    feature-gates=DRAResourcePoolStatus=true | add --runtime-config=resource.k8s.io/v1alpha3/resourcepoolstatusrequests=true
                    feature-gates=MutatingAdmissionPolicy=false | add --runtime-config=admissionregistration.k8s.io/v1/mutatingadmissionpolicies=false
                    runtime-config=x=maybe | runtime-config invalid key x
                    runtime-config=batch/v1=maybe | invalid value of batch/v1: maybe, err: strconv.ParseBool: parsing "maybe": invalid syntax
                    runtime-config=api/beta=1 | invalid value api/beta=1
                    runtime-config=api/all=false | invalid runtime-config with only api/all=false
                    runtime-config=gone/v1=false | unknown api groups gone/v1
                    runtime-config=batch/v9=false | group version batch/v9 that has not been registered
                    runtime-config=batch/v1/Jobs=false | always lowercase plural, not "Jobs"
                    runtime-config=batch/v1/cronjob=false | batch/v1/cronjob=false is not supported yet by Jarnetes: it has no such API
                    runtime-config=batch/v1beta1 | batch/v1beta1=true is not supported yet
                    runtime-config=resource.k8s.io/v1 emulated-version=1.33 | cannot enable version resource.k8s.io/v1 in runtime-config because all the resources have been introduced after the current version 1.33.
                    runtime-config=storage.k8s.io/v1/volumeattributesclasses emulated-version=1.33 | cannot enable resource storage.k8s.io/v1, Resource=volumeattributesclasses in runtime-config because it is introduced at 1.34 after
                    log-flush-frequency=often | invalid argument "often" for "--log-flush-frequency" flag: time: invalid duration "often"
                    delete-collection-workers=x | invalid argument "x" for "--delete-collection-workers" flag: strconv.ParseInt: parsing "x": invalid syntax
                    advertise-address=127.0.0.1 | cannot use public IP 127.0.0.1 with endpoint reconciler: <nil>: Invalid value: "127.0.0.1": may not be in the loopback range
                    runtime-config=networking.k8s.io/v1beta1 | Kubernetes 1.37 has removed this API. Leave it out, or add --emulated-version=1.36
                    advertise-address=fe80::1 | may not be in the link-local range
                    advertise-address=224.0.0.1 | may not be in the link-local multicast range
                    vmodule=x | "x" does not have the pattern=N format
                    logging-format=x | format: Invalid value: "x": Unsupported log format
                    log-json-split-stream | options.json.splitStream: Forbidden: Feature LoggingAlphaOptions is disabled
                    tls-curve-preferences=23 | --tls-curve-preferences=23 is not supported yet by Jarnetes: the key exchanges
                    """)
    void mistakesAndMissingBehaviourAreRefused(String words, String part) {
        assertThatThrownBy(() -> warnings(words)).hasMessageContaining(part);
    }
}
