using Aurigraph.Checkers.Linearizability;
using Aurigraph.Checkers.Linearizability.Histories;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Node.Operations;
using Aurigraph.Simulation.Load;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Operations;

namespace Aurigraph.Simulation.Tests.Load;

/// <summary>Runs clients against validators that the test simulates.</summary>
public sealed class OperationLoadTests
{
    private static readonly Duration Second = Duration.FromSeconds(1);

    private readonly Kernel _kernel = new();
    private readonly List<ScriptedValidator> _validators = [];

    [Theory]
    [InlineData(OperationModel.Register)]
    [InlineData(OperationModel.KeyValue)]
    public void Answers_of_a_leader_and_its_up_to_date_followers_are_linearizable(OperationModel model)
    {
        OperationLoad load = Start(model);
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        (OperationFigures figures, string? violation) = HistoryJudge.Judge(load, checks: true);
        Assert.Null(violation);
        Assert.Equal("linearizable", figures.Verdict);
        Assert.True(figures.Completed > 1000, $"{figures.Completed} completed");
        Assert.Equal(figures.Invoked, figures.Completed + figures.Failed + figures.Unknown);
        Assert.True(load.IsQuiet);
        Assert.Equal(figures.Invoked, HistoryReader.Read(figures.History).History!.Operations.Count);
    }

    [Theory]
    [InlineData(OperationModel.Register)]
    [InlineData(OperationModel.KeyValue)]
    public void Stale_reads_from_a_follower_are_detected(OperationModel model)
    {
        OperationLoad load = Start(model);
        _validators[1].Lag = Duration.FromMilliseconds(100);
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        (OperationFigures figures, string? violation) = HistoryJudge.Judge(load, checks: true);
        Assert.Equal("not linearizable", figures.Verdict);
        Assert.StartsWith("linearizability: `", violation, StringComparison.Ordinal);
        Assert.Contains("of history.txt, was answered ", violation, StringComparison.Ordinal);
    }

    [Fact]
    public void The_loss_of_an_acknowledged_write_is_detected()
    {
        OperationLoad load = Start(OperationModel.Register);
        _validators[0].Forgets = 50;
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        Assert.NotNull(HistoryJudge.Judge(load, checks: true).Violation);
    }

    [Fact]
    public void A_retry_that_is_applied_twice_is_detected()
    {
        OperationLoad load = Start(OperationModel.KeyValue);
        _validators[0].AnswersLost = 3;
        _validators[0].AppliesRepetitions = true;
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        Assert.NotNull(HistoryJudge.Judge(load, checks: true).Violation);
    }

    [Fact]
    public void A_history_that_stays_undecided_fails_the_run_unless_the_scenario_accepts_it()
    {
        OperationLoad load = Start(OperationModel.Register);
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        OperationFigures ofStates = HistoryJudge.Judge(load, checks: true, budget: new SearchBudget(1, 1_000_000)).Figures;
        Assert.Equal(("undecided", true, "--states"), (ofStates.Verdict, ofStates.FailsRun, ofStates.LimitOption));
        OperationFigures ofMemory = HistoryJudge.Judge(load, checks: true, undecidedFails: false, new SearchBudget(1_000, 1)).Figures;
        Assert.Equal(("undecided", false, "--memory"), (ofMemory.Verdict, ofMemory.FailsRun, ofMemory.LimitOption));
    }

    [Fact]
    public void Retries_keep_their_number_and_take_effect_once()
    {
        OperationLoad load = Start(OperationModel.KeyValue);
        _validators[0].AnswersLost = 3;
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        Assert.Null(HistoryJudge.Judge(load, checks: true).Violation);
        Assert.True(_validators[0].Repetitions > 20, $"{_validators[0].Repetitions} repetitions");
    }

    [Fact]
    public void Clients_follow_the_hint_to_the_leader()
    {
        Start(OperationModel.Register, leader: 2);
        _kernel.RunUntil(VirtualTime.Zero + Second);
        Assert.True(_validators[2].Writes > 10);
        // Each client needs one hint.
        Assert.InRange(_validators[0].Refusals, 1, 5);
        Assert.Equal(0, _validators[1].Refusals);
    }

    [Fact]
    public void Without_answers_reads_fail_and_writes_stay_open()
    {
        OperationLoad load = Start(OperationModel.Register);
        foreach (ScriptedValidator validator in _validators)
            validator.IsDead = true;
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        (OperationFigures figures, _) = HistoryJudge.Judge(load, checks: true);
        Assert.Equal(0, figures.Completed);
        string[] lines = figures.History.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.All(lines.Where(l => l.Contains(":fail", StringComparison.Ordinal)),
            l => Assert.EndsWith(":fail :read :timed-out", l, StringComparison.Ordinal));
        string[] open = [.. lines.Where(l => l.Contains(":info", StringComparison.Ordinal)).Select(ProcessOf)];
        Assert.Equal(figures.Unknown, open.Length);
        Assert.Equal(open.Length, open.Distinct().Count());
        foreach (string process in open)
            Assert.Contains(":info", lines.Last(l => ProcessOf(l) == process), StringComparison.Ordinal);
    }

    [Fact]
    public void A_write_that_every_validator_rejected_has_failed()
    {
        OperationLoad load = Start(OperationModel.Register, leader: -1);
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        (OperationFigures figures, _) = HistoryJudge.Judge(load, checks: true);
        Assert.Equal(0, figures.Completed);
        Assert.Contains(":fail :write :refused", figures.History, StringComparison.Ordinal);
        // Only operations in flight when the client gave up stay open.
        Assert.True(figures.Unknown < figures.Failed, $"{figures.Unknown} unknown, {figures.Failed} failed");
    }

    [Fact]
    public void Without_checks_the_history_is_recorded_but_not_checked()
    {
        OperationLoad load = Start(OperationModel.Register);
        _validators[1].Lag = Duration.FromMilliseconds(100);
        _kernel.RunUntil(VirtualTime.Zero + Second * 12L);
        (OperationFigures figures, string? violation) = HistoryJudge.Judge(load, checks: false);
        Assert.Null(violation);
        Assert.Equal("not judged", figures.Verdict);
        Assert.NotEmpty(figures.History);
    }

    [Fact]
    public void No_operation_starts_after_the_end_of_the_load()
    {
        OperationLoad load = Start(OperationModel.Register);
        _kernel.RunUntil(VirtualTime.Zero + Second * 11L);
        long invoked = load.History.Invoked;
        _kernel.RunUntil(VirtualTime.Zero + Second * 20L);
        Assert.Equal(invoked, load.History.Invoked);
    }

    private static string ProcessOf(string line) => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[3];

    /// <summary>Five clients and three validators, one of them the leader, for ten seconds.</summary>
    private OperationLoad Start(OperationModel model, int leader = 0)
    {
        OperationLoad? load = null;
        for (int i = 0; i < 3; i++)
            _validators.Add(new ScriptedValidator(NodeId.Validator(i + 1), _kernel, _validators, leader, a => load!.Answer(a)));
        load = new OperationLoad(new SimulatedClientClock(_kernel),
            new Experiment.ClientOperations(model, 5, 3, Duration.FromMilliseconds(20), Duration.FromMilliseconds(400)),
            Duration.FromMilliseconds(0.2), VirtualTime.Zero + Second * 10L, _validators, new SeededGenerator(1));
        return load;
    }
}
