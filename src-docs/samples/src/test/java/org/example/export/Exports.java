package org.example.export;

import io.davit.operator.Operator;
import io.davit.operator.Task;
import io.davit.operator.TaskContext;
import java.util.List;

/** Exports tables once. */
@Operator
class Exports {

    interface Warehouse {
        void export(String table);
    }

    private final Warehouse warehouse;

    Exports(Warehouse warehouse) {
        this.warehouse = warehouse;
    }

    @Task(deadline = "2h", cancelledBy = "spec.cancel")
    Export.Status export(Export resource, TaskContext<Export.Status> task) throws InterruptedException {
        List<String> tables = resource.getSpec().tables();
        int done = resource.getStatus() == null ? 0 : resource.getStatus().exported();
        while (done < tables.size()) {
            warehouse.export(tables.get(done));
            task.checkpoint(new Export.Status(++done));
        }
        return new Export.Status(done);
    }
}
