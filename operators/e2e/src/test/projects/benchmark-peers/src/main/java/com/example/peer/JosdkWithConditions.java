package com.example.peer;

import com.example.peer.JosdkOperator.Address;
import com.example.peer.JosdkOperator.Html;
import com.example.peer.JosdkOperator.Server;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;

/** The {@link JosdkOperator} with the status that Davit writes. It does not compute the readiness of its dependents. */
@Workflow(dependents = {@Dependent(type = Html.class), @Dependent(type = Server.class), @Dependent(type = Address.class)})
public class JosdkWithConditions implements Reconciler<WebPage> {
    public static void main(String[] arguments) {
        JosdkOperator.start(new JosdkWithConditions());
    }

    @Override
    public UpdateControl<WebPage> reconcile(WebPage page, Context<WebPage> context) {
        return page.hasCurrentStatus() ? UpdateControl.noUpdate() : UpdateControl.patchStatus(page.statusPatchWithConditions());
    }
}
