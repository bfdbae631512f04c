using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>Puts the steps that follow the best settings into words.</summary>
internal static class StepWords
{
    /// <summary>The name of the file that has the design of a step.</summary>
    public static string FileOf(StepToTarget step) => $"{step.Design.Experiment.Name}-{CapacityReport.SuffixOf(step.Kind)}.yaml";

    /// <summary>What to do, as an imperative clause.</summary>
    public static string Action(StepToTarget step) =>
        step.Kind == StepKind.Division ? "divide the same cores and memory differently" : $"buy {Thing(step)}";

    /// <summary>The action with the load that it gives.</summary>
    public static string Sentence(StepToTarget step) =>
        $"{CapacityWords.Capital(Action(step))}: {NumberFormat.Count(step.Design.SustainedTps)} TPS.";

    /// <summary>The loads of the steps that also recover from a restart; empty if there are none. If a step sustains the planned load
    /// on the same hardware, that comes first, with what it gives up beyond the best settings.</summary>
    public static string Summary(StudyView view)
    {
        string[] steps =
        [
            .. view.Study.Steps.Index().Where(step => step.Item.Design.RecommendedTps > 0).Select(step =>
                $"{NumberFormat.Count(step.Item.Design.RecommendedTps)} TPS with {Thing(step.Item)}{(step.Index > 0 ? " too" : "")}"),
        ];
        string loads = string.Join(", and ", steps);
        if (view is not { Study.Steps: [{ Kind: StepKind.Division, Design: var divided } first, ..], Subject: { } subject }
            || divided.SustainedTps < subject.Need)
            return steps.Length == 0 ? "" : $"You can run {loads}.";
        string[] lost = [.. divided.GivesUp.Except(subject.Capacity.Tuned?.GivesUp ?? [])];
        string price = lost.Length == 0 ? "" : $", but then {LoadWords.List(lost)}";
        string restart = divided.RecommendedTps >= subject.Need ? ""
            : steps.Length == 0 ? " It did not recover from a restart." : $" To recover from a restart, run {loads}.";
        return $"With {Thing(first)}, the same hardware sustains the planned {NumberFormat.Count(subject.Need)} TPS{price}.{restart}";
    }

    /// <summary>What the planned load takes beyond the recommended design; empty if that design runs it, or nothing was found.</summary>
    public static string ForPlan(StudyView view)
    {
        if (view is not { Advice: { } advice, Subject.Need: var need } || advice.Tps >= need)
            return "";
        if (view.Study.Steps.FirstOrDefault(step => step.Design.RecommendedTps >= need) is not { } enough)
            return OtherHardware.Of(view);
        string planned = $"the planned {NumberFormat.Count(need)} TPS";
        return advice.Design.SustainedTps >= need ? $"It sustains {planned}, but for a margin, also {Action(enough)}."
            : $"To run {planned}, also {Action(enough)}.";
    }

    /// <summary>Whether the best settings or a step make the planned load of the subject safe.</summary>
    public static bool ReachTarget(StudyView view) => view.Subject is { } subject
        && (view.Study.Steps is [.., var last] ? last.Design : subject.Capacity.Tuned)?.RecommendedTps >= subject.Need;

    /// <summary>The containers of a design, and the settings in which it differs from the step before, as sentences.</summary>
    public static string Description(ExperimentDefinition before, ExperimentDefinition design) => $"{Containers(design)}."
        + (SettingsWords.Phrases(before, design).ToList() is [_, ..] others ? $" {CapacityWords.Capital(LoadWords.List(others))}." : "");

    private static string Containers(ExperimentDefinition design) => string.Join("; ",
        from container in design.Deployment.Containers
        group container by (container.Role, container.Cores, container.Memory) into same
        select $"{Counted.Of(same.Count(), $"{CapacityWords.Role(same.Key.Role)} container")} with "
            + $"{NumberFormat.Number(same.Key.Cores)} {(same.Key.Cores == 1 ? "core" : "cores")} and "
            + NumberFormat.Bytes(same.Key.Memory.Bytes));

    /// <summary>What a step brings, as a noun phrase.</summary>
    public static string Thing(StepToTarget step) => step.Kind switch
    {
        StepKind.Division => "the cores divided differently",
        StepKind.Disks => "NVMe disks",
        StepKind.Network => "faster network cards",
        StepKind.Cores => "twice the cores",
        _ => "twice the memory",
    };
}
