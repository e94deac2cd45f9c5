import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.ControlPlane;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.text.UserException;
import java.nio.file.Path;

public class Components {
    static final String SCHEDULER = "kube-scheduler";

    public static void main(String[] args) {
        UpOptions options =
                UpOptions.ephemeral(Path.of("data").toAbsolutePath()).withMembers(1).withNodes(0);
        try (ControlPlane plane = ControlPlane.start(options, Progress.silent())) {
            plane.stopComponent(SCHEDULER);
            expect(plane, State.STOPPED);
            plane.startComponent(SCHEDULER);
            expect(plane, State.RUNNING);

            try (ControlPlane second = ControlPlane.start(options, Progress.silent())) {
                throw new AssertionError(
                        second.apiServer() + " runs on a directory that is in use");
            } catch (UserException expected) {
                System.out.println(expected.getMessage());
            }
        }
    }

    static void expect(ControlPlane plane, State state) {
        if (plane.components().stream()
                .noneMatch(each -> each.name().equals(SCHEDULER) && each.state() == state)) {
            throw new AssertionError(plane.components());
        }
    }
}
