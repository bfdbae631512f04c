using Aurigraph.Calibration.Scaling;
using Aurigraph.CommandLine.Arguments;
using Aurigraph.CommandLine.Output;
using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Fits a run to this machine before it starts: chooses its slowdown, warns of an overload, and asks before a large run.</summary>
internal static class RunPlanning
{
    /// <summary>If the estimate gives a longer run, no pilot is likely to make it short, so the user is asked first.</summary>
    private const double LongSeconds = 1_800;

    /// <summary>Returns the scenario to run. If it must not run, prints why and returns null.</summary>
    public static LoadedScenario? Plan(LoadedScenario scenario, RunRequest request, CancellationToken cancellation)
    {
        bool Accepts(LoadedScenario planned)
        {
            if (request.Force || LargeRun.Refusal(planned, request.Live is not null, cancellation) is not { } refusal)
                return true;
            Terminal.Warn(refusal);
            return false;
        }

        // The machines of a cluster are not known yet.
        if (request.Live is not { } live || request.Listen is not null)
            return Accepts(scenario) ? scenario : null;
        if (!request.ChoosesSlowdown)
            return Accepts(scenario) ? WithOverload(scenario, request) : null;
        var auto = new AutoSlowdown(scenario, request.Output);
        bool isLong = auto.Estimated.Experiment.LoadTime.Seconds > LongSeconds;
        if (!Accepts(isLong ? auto.Estimated : scenario))
            return null;
        LoadedScenario chosen = auto.Choose(live, new ProgressDisplay(), cancellation);
        return isLong || Accepts(chosen) ? chosen : null;
    }

    /// <summary>Prints the warning of an overload now, and adds it to the result. Two builds may well be compared under
    /// overload, and emulated hardware keeps the nodes from taking the whole load.</summary>
    private static LoadedScenario WithOverload(LoadedScenario scenario, RunRequest request)
    {
        if (request.Against is not null || scenario.Experiment.Live.EmulateHardware
            || MachineFit.Check(scenario.Experiment, request.Output) is not Warning overload)
            return scenario;
        Terminal.Warn($"warning: {overload.Code}: {overload.Text}");
        ScenarioWarning[] warnings = [new(overload.Code, overload.Text), .. scenario.Reading.Warnings];
        return scenario with { Reading = scenario.Reading with { Warnings = warnings } };
    }
}
