package io.davit.app.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.davit.app.Davit;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateCommandTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "forget accounts/shop | either ENTRY or --all",
                "forget accounts/shop id --all | either ENTRY or --all",
                "show shop | must be TYPE/NAME",
                "new-key accounts | --key-secret"
            })
    void rejectsAmbiguousArgumentsBeforeConnecting(String arguments, String message) {
        StringWriter output = new StringWriter();

        int exitCode =
                Davit.commandLine("state").setErr(new PrintWriter(output)).execute(("state " + arguments).split(" "));

        assertThat(exitCode).isEqualTo(2);
        assertThat(output.toString()).contains(message);
    }
}
