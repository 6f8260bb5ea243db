package io.davit.cel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceFactsTest {

    private static final DeviceFacts GPU_DEVICE = new DeviceFacts(
            "gpu.example.com",
            false,
            Map.of(
                    "model",
                    "a100",
                    "cores",
                    8L,
                    "fast",
                    true,
                    "firmware",
                    new DeviceFacts.Version("1.2.3"),
                    "pci.example.org/slot",
                    3L),
            Map.of("memory", "40Gi"));

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            delimiter = '|',
            value = {
                "device.driver == 'gpu.example.com' | true",
                "device.attributes['gpu.example.com'].model == 'a100' | true",
                "device.attributes['gpu.example.com'].cores > 4 && device.attributes['gpu.example.com'].fast | true",
                "device.attributes['pci.example.org'].slot == 3 | true",
                "device.attributes['gpu.example.com'].firmware.isGreaterThan(semver('1.2.0')) | true",
                "device.capacity['gpu.example.com'].memory.compareTo(quantity('80Gi')) >= 0 | false",
                "cel.bind(nic, device.attributes['nic.example.com'], has(nic.speed) && nic.speed > 10) | false",
                "'nic.example.com' in device.attributes | false",
                "'gpu.example.com' in device.attributes | true",
                "device.allowMultipleAllocations | false"
            })
    void expressionsReadDeviceAttributes(String expression, boolean matches) {
        assertThat(Compiler.compile(expression, DeviceFacts.DECLARATIONS, DeviceFacts.RESULTS))
                .isInstanceOfSatisfying(
                        Compilation.Compiled.class,
                        compiled -> assertThat(compiled.program()
                                        .evaluate(Map.of(DeviceFacts.DEVICE, GPU_DEVICE.value()), Budget.perObject()))
                                .isInstanceOfSatisfying(
                                        Outcome.Result.class,
                                        result -> assertThat(result.value().isTrue())
                                                .isEqualTo(matches)));
    }
}
