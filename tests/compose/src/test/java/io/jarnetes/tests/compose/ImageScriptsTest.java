package io.jarnetes.tests.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.labs.Containers;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.GenericContainer;

/** The ways through the image's scripts that the lessons don't take. */
@Tag("labs")
class ImageScriptsTest {

    private static String inTheImage(String script) {
        return Containers.ok(Containers.bash("exec 2>&1; " + script));
    }

    @Test
    void aMemberRefusesWhatItCannotDo() {
        String output =
                inTheImage(
                        """
                        export ETCD_NAME=e-3 ETCD_DATA_DIR=/tmp/data ETCD_ROOT_PASSWORD=secret \
                          ETCD_INITIAL_ADVERTISE_PEER_URLS=http://e-3:2380
                        refused() { env "$@" timeout 60 /opt/lab/etcd-pod; [ $? = 1 ] || exit 1; }
                        refused ETCD_ROOT_PASSWORD=
                        refused ETCD_ROOT_PASSWORD=$(printf %073d 0)
                        refused ETCD_LISTEN_CLIENT_URLS=https://0.0.0.0:2379
                        refused ETCD_START_FROM_SNAPSHOT=yes
                        refused ETCD_DISASTER_RECOVERY=yes
                        curl() { echo '[{"peerURLs":["http://e-0:2380"]}]'; }; export -f curl
                        refused
                        """);
        assertThat(output)
                .hasLineCount(6)
                .containsSubsequence(
                        "set ETCD_ROOT_PASSWORD",
                        "at most 72 bytes",
                        "secureTransport isn't",
                        "startFromSnapshot isn't",
                        "disasterRecovery isn't",
                        "e-3 isn't a member");
    }

    @Test
    void helmIsKeptOnlyWithTheRightChecksum() {
        String output =
                inTheImage(
                        """
                        folder=linux-$(dpkg --print-architecture)
                        mkdir /lab $folder && cp /bin/echo $folder/helm && tar -czf /tmp/archive $folder
                        curl() { while [ $1 != --output ]; do shift; done; cp /tmp/archive $2; }; export -f curl
                        helm first; ls -A /lab
                        sed -i "s/checksum=\\w*/checksum=$(sha256sum /tmp/archive | cut -c-64)/" /opt/lab/helm
                        helm second; rm /tmp/archive; helm third
                        """);
        assertThat(output.lines().filter(line -> !line.contains("downloading")))
                .containsExactly("helm: the download has a wrong checksum", "second", "third");
    }

    @Test
    void kubectlIsInstalledOnlyWithTheRightChecksum() {
        String output =
                inTheImage(
                        """
                        rm -f /opt/kubectl /usr/bin/kubectl; mkdir -p kubernetes/client/bin
                        cp /bin/echo kubernetes/client/bin/kubectl && tar -czf /tmp/archive kubernetes
                        curl() { while [ $1 != --output ]; do shift; done; cp /tmp/archive $2; }; export -f curl
                        /opt/lab/install-kubectl; [ ! -e /usr/bin/kubectl ] || exit 1
                        sed -i "s/checksum=[0-9a-f]\\+/checksum=$(sha512sum /tmp/archive | cut -c-128)/" /opt/lab/install-kubectl
                        /opt/lab/install-kubectl; k installed
                        """);

        assertThat(output).contains("has a wrong checksum\ninstalled");
    }

    @Test
    void aFailedDownloadOfKubectlFailsTheBuild() {
        String output =
                inTheImage(
                        """
                        rm -f /opt/kubectl; curl() { false; }; apt-get() { echo "apt-get $*"; }; export -f curl apt-get
                        /opt/lab/install-kubectl || echo failed
                        JARNETES_KUBECTL=debian /opt/lab/install-kubectl && cat /opt/lab/kubectl-note
                        """);

        assertThat(output)
                .containsSubsequence(
                        "set JARNETES_KUBECTL=debian\nfailed", "apt-get install", "older kubectl");
    }

    @Test
    void theShellHasTheToolsOfTheExams() {
        String output =
                inTheImage(
                        """
                        mkdir /lab
                        FORWARD=8=127.0.0.1:9 /opt/lab/tools bash -ic '
                          COMP_LINE="k rollo" COMP_POINT=7 COMP_WORDS=(k rollo) COMP_CWORD=1
                          complete -p k; __start_kubectl; echo "completed: ${COMPREPLY[*]}"
                          vi --version | head -n 1; k version --client'
                        """);

        assertThat(output)
                .contains("__start_kubectl k", "completed: rollout", "VIM - Vi IMproved")
                .contains("Client Version: v1.37.");
    }

    /** Runs the function that a start of {@code up} calls, and then a script. */
    private static String withAStart(String script) {
        return inTheImage(
                """
                set -e; mkdir /volume; cd /data
                start() {
                  bash -euo pipefail -c 'name=jarnetes as=(); . /opt/lab/volume
                    follow_volume up --data-dir=/data; mkdir -p logs; wait'
                }
                cluster() { # NAME: one whose volume is gone
                  mkdir -p logs join pki etcd-1
                  echo $1 | tee logs/.volume join/token pki/key etcd-1/data .hidden > jarnetes.json
                }
                """
                        + script);
    }

    @Test
    void aStartKeepsFiveOldClustersAndAllOfTheUsersSnapshots() {
        String output =
                withAStart(
                        """
                        mkdir -p snapshots/mine; touch snapshots/before-start-over-1.zip night.db
                        mkdir pki; echo key of night.db > pki/former-encryption-config-1.yaml
                        for n in {1..11}; do cluster $n; start &> /tmp/log; done
                        cat snapshots/.keys/*
                        echo failed > logs/.volume; start
                        grep -o 'jarnetes snapshot restore.*' /tmp/log
                        echo $(cat snapshots/*-12/{.hidden,*/[a-z]*}) $(ls -A . join) $(ls -v snapshots)
                        """);
        assertThat(output.lines())
                .containsExactly(
                        "key of night.db",
                        "jarnetes snapshot restore before-start-over-12",
                        "11 11 11 11 .: join logs snapshots join: before-start-over-1.zip"
                                + " before-start-over-8 before-start-over-9 before-start-over-10"
                                + " before-start-over-11 before-start-over-12 mine night.db");
    }

    /** Each start is killed after it has moved one more file. */
    @Test
    void killedStartsLeaveOneWholeSnapshot() {
        String output =
                withAStart(
                        """
                        cluster old
                        cat > /usr/local/bin/mv <<'EOF'
                        #!/bin/bash
                        if [ "$2" = --target-directory ]; then /bin/mv "${@:1:4}"; else /bin/mv "$@"; fi
                        kill -KILL 0
                        EOF
                        chmod +x /usr/local/bin/mv; export -f start
                        until setsid --wait --fork bash -c start; do ((++kills < 20)); done &> /dev/null
                        echo $((kills > 5)) $(find . -type f ! -path ./logs/.volume | sort)
                        """);
        assertThat(output.replace("./snapshots/before-start-over-1/", "+"))
                .isEqualTo("1 +.hidden +etcd-1/data +jarnetes.json +join/token +pki/key\n");
    }

    /** Podman mounts a file of root into every container. */
    @Test
    void theEnginesOwnMountsHaveNoOwner() {
        GenericContainer<?> container =
                Containers.bash("/opt/lab/as-owner id -u")
                        .withTmpFs(Map.of("/run/.containerenv", ""));
        assertThat(Containers.ok(container)).isEqualTo("65534\n");
    }

    /** Docker's client asks a stand-in, which answers as Podman 4.3 does. */
    @Test
    void theScriptsUnderstandPodman() {
        String output =
                inTheImage(
                        """
                        cat > /tmp/podman <<'EOF'
                        read -r _ path _
                        while read -r header && [ ${#header} -gt 1 ]; do :; done
                        printf 'HTTP/1.1 200 OK\\r\\nConnection: close\\r\\n\\r\\n'
                        case $path in
                          */containers/json?*lab_default*) echo '[{"Id": "guide"}]' ;;
                          */containers/json*) echo '[]' ;;
                          */containers/*/json) echo '{"Id": "1", "HostConfig": {"NetworkMode": "bridge"},
                            "NetworkSettings": {"Networks": {"lab_default": {}}},
                            "State": {"Running": false, "Health": {"Status": ""}}}' ;;
                          */version) echo '{}' ;;
                        esac
                        EOF
                        fail() { echo "$*"; exit 1; }
                        . /opt/lab/network
                        (labelled any)
                        echo etcd-1 > compose.yaml
                        member start 1 2>&1 | tail -n 1
                        socat TCP4-LISTEN:2375,fork 'EXEC:bash /tmp/podman' 2> /dev/null &
                        until listens 2375; do kill -0 $! || exit; done
                        export DOCKER_HOST=tcp://127.0.0.1:2375
                        labelled any
                        docker() { case $1 in cp | start) ;; *) command docker "$@" ;; esac; }; export -f docker
                        member start 1 && echo started
                        """);
        assertThat(output.lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("DOCKER_SOCKET", "virtual machine"),
                        line -> assertThat(line).contains("DOCKER_SOCKET", "virtual machine"),
                        line -> assertThat(line).isEqualTo("guide"),
                        line -> assertThat(line).isEqualTo("started"));
    }

    /** Podman refuses a variable without a value. */
    @Test
    void aChallengeGetsOnlyVariablesThatAreSet() {
        String output =
                inTheImage(
                        """
                        ln -s /bin/echo /usr/local/bin/docker
                        JARNETES_CHALLENGE_HOST=guide LANG=C /opt/lab/challenge send list
                        """);
        assertThat(output).contains("--env=LANG=C ").doesNotContain("LC_ALL");
    }

    @Test
    void theToolsReachTheLabWithoutAProxy() {
        String output =
                inTheImage(
                        """
                        mkdir /lab
                        http_proxy=http://127.0.0.1:9 NO_PROXY=own FORWARD=8=127.0.0.1:9 /opt/lab/tools \
                          bash -c 'echo $no_proxy; curl -sS --resolve worker-1:7:127.0.0.1 worker-1:7; true'
                        """);
        assertThat(output).contains(",own", "Failed to connect to worker-1 port 7");
    }
}
