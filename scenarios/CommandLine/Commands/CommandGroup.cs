using System.CommandLine;

namespace Aurigraph.CommandLine.Commands;

/// <summary>Commands under one heading of <c>--help</c>.</summary>
internal sealed record CommandGroup(string Title, IReadOnlyList<Command> Commands)
{
    /// <summary>Creates all commands of the program.</summary>
    public static IReadOnlyList<CommandGroup> All() =>
    [
        new("Every day",
        [
            ListCommand.Create(), InitCommand.Create(), RunCommand.Create(), CapacityCommand.Create(), PlanCommand.Create(),
            CalibrateCommand.Create(), CheckCommand.Create(),
        ]),
        new("Simulate",
        [
            ValidateCommand.Create(), ReplayEventsCommand.Create(), DivergeCommand.Create(), SweepCommand.Create(), WorkerCommand.Create(),
            ServeCommand.Create(), SchemaCommand.Create(), CompletionCommand.Create(),
        ]),
        new("Plan", [ElectionsCommand.Create(), MetastabilityCommand.Create(), AccuracyCommand.Create()]),
        new("Go live",
            [DoctorCommand.Create(), NodeCommand.Create(), DriveCommand.Create(), RolloutCommand.Create(), RehearseCommand.Create()]),
        new("Keep from regressing", [RecordCommand.Create(), CompareCommand.Create(), HistoryCommand.Create()]),
        new("Check consensus",
            [FuzzCommand.Create(), ShrinkCommand.Create(), LinearizabilityCommand.Create(), ConformanceCommand.Create()]),
    ];
}
