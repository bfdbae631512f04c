using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Studies.Planning;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity.Questions;

/// <summary>Finds what a scenario would sustain if its user chose otherwise. Each simulated figure comes from the same judge as the
/// figure that it is compared with.</summary>
/// <param name="scenario">The scenario.</param>
/// <param name="found">Its capacity.</param>
/// <param name="settings">The service level and the method.</param>
/// <param name="runner">Runs the simulations.</param>
internal sealed class CaseStudy(LoadedScenario scenario, ScenarioCapacity found, CapacitySettings settings, IProbeRunner runner)
{
    /// <summary>A container that must grow gets at least this share of its fixed memory for the load.</summary>
    private const double LoadShare = 0.25;

    private const long MemoryStep = 100_000_000;

    /// <summary>A remark that applies only to the best settings; empty if the remark is.</summary>
    public static string AtBest(string remark) => remark.Length == 0 ? "" : $"with the best settings, {remark}";

    /// <summary>The user's questions, then the usual cases, which only a thorough study simulates. They are left out if the scenario
    /// sustains no load with any settings. They are not calculated if rare calls are its limit, because no formula covers that.</summary>
    /// <param name="questions">Questions without errors.</param>
    /// <param name="announce">Receives each simulated row as soon as it is known, on any thread.</param>
    /// <param name="cancellation">Cancels the simulations.</param>
    public Task<StudyCase[]> FindAsync(IReadOnlyList<Question> questions, Action<StudyCase> announce, CancellationToken cancellation)
    {
        LoadedScenario? tuned = WithBestSettings();
        IEnumerable<CaseVariant> asked = questions.Select(question => CaseVariant.Of(question.Text, question, scenario, tuned));
        IEnumerable<CaseVariant> usual = found is { Knee: null, Tuned: null } || (found.IsLimitedByCalls && !settings.IsThorough) ? []
            : CaseVariant.Usual(scenario, tuned, found.Tuned, questions);
        return Task.WhenAll(asked.Concat(usual).Select(RowAsync));

        async Task<StudyCase> RowAsync(CaseVariant variant, int index)
        {
            bool isAsked = index < questions.Count;
            if (!isAsked && !settings.IsThorough)
                return variant.Marked(Calculated(variant));
            StudyCase row = await SimulatedAsync(variant, NameOf(index), cancellation).ConfigureAwait(false) with { IsAsked = isAsked };
            announce(row);
            return variant.Marked(row);
        }
    }

    /// <summary>The row that <see cref="FindAsync"/> gives to its first question, without the work for the usual cases.</summary>
    /// <param name="question">A question without errors.</param>
    /// <param name="cancellation">Cancels the simulations.</param>
    public async Task<StudyCase> AskAsync(Question question, CancellationToken cancellation)
    {
        var variant = CaseVariant.Of(question.Text, question, scenario, WithBestSettings());
        return await SimulatedAsync(variant, NameOf(0), cancellation).ConfigureAwait(false) with { IsAsked = true };
    }

    private static string NameOf(int index) => FormattableString.Invariant($"what-if-{index + 1}");

    private LoadedScenario? WithBestSettings() => found.Tuned is { } best ? DesignFile.Changed(scenario, best.Changes) : null;

    private StudyCase Calculated(CaseVariant variant) => new(variant.Change,
        Scaled(found.Experiment, found.Knee?.Mid, variant.Written),
        Scaled(found.Tuned?.Experiment, found.Tuned?.SustainedTps, variant.Best));

    private static double? Scaled(ExperimentDefinition? simulated, double? tps, LoadedScenario? variant) =>
        simulated is null || tps is null || variant is null ? null : VariantLoad.Calculated(simulated, tps.Value, variant.Experiment);

    private async Task<StudyCase> SimulatedAsync(CaseVariant variant, string name, CancellationToken cancellation)
    {
        Answer[] answers = await Task.WhenAll(
            AnswerAsync(variant.Written, found.Experiment, design => JudgeAsync(design, expected: null, cancellation)),
            AnswerAsync(variant.Best, found.Tuned?.Experiment, design => AtBestAsync(design, cancellation))).ConfigureAwait(false);
        (Answer written, Answer best) = (answers[0], answers[1]);
        QuestionEffect? effect = variant.Written is null ? null : new QuestionEffect(scenario, variant.Written);
        return new StudyCase(variant.Change, written.Judged?.Knee?.Mid ?? written.Tps, best.Tps)
        {
            IsSimulated = true,
            Written = written.Judged,
            Best = best.Judged,
            Remark = string.Join("; ", new[] { variant.Problem, written.Remark, AtBest(best.Remark) }.Where(remark => remark.Length > 0)),
            Changes = effect?.Changes(),
            Warnings = effect?.Warnings() ?? [],
            Files = [.. FileOf(variant.Written, name), .. FileOf(variant.Best, $"{name}-best")],
        };
    }

    /// <summary>Judges a design. If it does not fit its memory, the remark says how much would do, and what it sustains then.</summary>
    private static async Task<Answer> AnswerAsync(
        LoadedScenario? design, ExperimentDefinition? unchanged, Func<LoadedScenario, Task<Answer>> judge)
    {
        if (design is null || unchanged is null)
            return new Answer(null);
        Answer answer = await judge(design).ConfigureAwait(false);
        if (MemoryThatFits(design.Experiment, unchanged) is not { } size)
            return answer;
        IEnumerable<string> small = LayoutWords.Entries(design, container => !Fits(container));
        Answer? roomy = DesignFile.Changed(design, [.. small.Select(entry => $"{entry}.memory={size}")]) is { } larger
            ? await judge(larger).ConfigureAwait(false) : null;
        string outcome = roomy?.Tps is > 0 and double tps ? $", and then it sustains {NumberFormat.Count(tps)} TPS"
            : roomy is { Remark.Length: > 0 } ? $", and then {roomy.Remark}" : "";
        return answer with { Remark = $"the containers that lack memory need {NumberFormat.Bytes(size.Bytes)} each{outcome}" };
    }

    /// <summary>A limit that leaves each container as much room for the load as it had, but no more than its fixed memory again; null if
    /// all fit.</summary>
    private static ByteCount? MemoryThatFits(ExperimentDefinition design, ExperimentDefinition unchanged)
    {
        double RoomBefore(NodeRole role) => unchanged.Deployment.Containers.Where(old => old.Role == role)
            .Select(old => (double)(old.Memory - old.FixedMemory).Bytes).DefaultIfEmpty().Max();
        double RoomOf(Container small) => Math.Clamp(RoomBefore(small.Role), LoadShare * small.FixedMemory.Bytes, small.FixedMemory.Bytes);
        double? bytes = design.Deployment.Containers.Where(c => !Fits(c)).Max(c => (double?)c.FixedMemory.Bytes + RoomOf(c));
        return bytes is null ? null : new ByteCount((long)Math.Ceiling(bytes.Value / MemoryStep) * MemoryStep);
    }

    private static bool Fits(Container container) => container.FixedMemory <= container.Memory;

    private async Task<Answer> AtBestAsync(LoadedScenario variant, CancellationToken cancellation)
    {
        double? guess = Scaled(found.Tuned?.Experiment, found.Tuned?.SustainedTps, variant);
        return variant.Experiment.Workload.Closed is null && guess > 0
            ? await JudgeAsync(variant, guess, cancellation).ConfigureAwait(false) : new Answer(guess == 0 ? 0 : null);
    }

    private async Task<Answer> JudgeAsync(LoadedScenario variant, double? expected, CancellationToken cancellation)
    {
        var judge = new DesignJudge(runner, settings with { IsThorough = false }, Counted(variant), new ProbeLog())
        {
            Expected = expected,
            Confirms = expected is not null && !settings.IsThorough,
        };
        try
        {
            ScenarioCapacity judged = await judge.JudgeAsync(cancellation).ConfigureAwait(false);
            if (judged.Knee is { } knee)
                judged = judged with { Likely = LikelyRange.Of(variant.Experiment, variant.Reading.Draws!, knee.Mid) };
            string remedy = judged.Outcome == CapacityOutcome.MissesWhenIdle ? "; for a figure, allow more with --slo" : "";
            return new Answer(judged.Outcome == CapacityOutcome.DoesNotFit ? 0 : judged.RoundedTps, judged.Remark + remedy, judged);
        }
        catch (CapacityException problem)
        {
            return new Answer(null, problem.Message);
        }
    }

    /// <summary>A study counts probes by the names of its scenarios.</summary>
    private ExperimentDefinition Counted(LoadedScenario variant) => variant.Experiment with { Name = found.Name };

    private static CaseFile[] FileOf(LoadedScenario? variant, string name) => variant is null ? []
        : [new CaseFile($"{name}.yaml", DesignFile.TextOfStudy(variant, DesignFile.Read(variant, [$"name={name}"])))];

    private sealed record Answer(double? Tps, string Remark = "", ScenarioCapacity? Judged = null);
}
