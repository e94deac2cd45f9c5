package io.jarnetes.os;

import static io.jarnetes.os.UserShell.CMD;
import static io.jarnetes.os.UserShell.POWERSHELL;
import static io.jarnetes.os.UserShell.SH;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which shell the user types in. */
class UserShellTest {

    @Test
    void shellsAreKnownByTheirPaths() {
        assertThat(UserShell.named("C:\\Windows\\System32\\CMD.EXE")).contains(CMD);
        assertThat(UserShell.named("/opt/bin/pwsh")).contains(POWERSHELL);
        assertThat(UserShell.named("/bin/zsh")).contains(SH);
        assertThat(UserShell.named("/fish/java")).isEmpty();
    }

    @Test
    void onWindowsTheLaunchersOwnCmdDoesNotCount() {
        assertThat(Windows.typedIn(List.of(CMD, POWERSHELL))).isEqualTo(POWERSHELL);
        assertThat(Windows.typedIn(List.of(CMD, CMD))).isEqualTo(CMD);
        assertThat(Windows.typedIn(List.of(SH))).isEqualTo(SH);
        assertThat(Windows.typedIn(List.of())).isEqualTo(POWERSHELL);
    }
}
