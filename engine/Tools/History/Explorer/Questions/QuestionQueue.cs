using Aurigraph.Capacity.Study;
using Aurigraph.History.Explorer.Runs;
using Aurigraph.Reports.Capacity;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Capacity.Questions;

namespace Aurigraph.History.Explorer.Questions;

/// <summary>Simulates the newest question, and remembers the earlier ones. A new question cancels the one before it, so at most one runs
/// and at most one waits.</summary>
internal sealed class QuestionQueue : IAsyncDisposable
{
    /// <summary>Most questions that are remembered.</summary>
    public const int RememberedMax = 50;

    private readonly Lock _gate = new();
    private readonly List<Entry> _entries = [];
    private readonly InquiryRun _answering = new();
    private Task _worker = Task.CompletedTask;
    private bool _isWorking;
    private bool _isStopped;
    private int _last;

    /// <summary>Adds a valid question. If its answer is remembered, it is done at once.</summary>
    public QuestionView Ask(QuestionRequest request, PreparedQuestion question)
    {
        lock (_gate)
        {
            CaseAnswer? known = _entries.Find(entry => entry.Answers(question))?.View.Answer;
            RunState state = known is not null ? RunState.Done : _isStopped ? RunState.Cancelled : RunState.Waiting;
            var view = new QuestionView(++_last, request, state)
            {
                Answer = known,
                BoundTps = question.Inquiry.BoundTps,
                Command = question.Command,
            };
            Add(new Entry(view, question));
            if (state == RunState.Waiting && !_isWorking)
            {
                _isWorking = true;
                _worker = Task.Factory.StartNew(Work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
            }
            return view;
        }
    }

    /// <summary>Adds a question that cannot be asked, with the reason.</summary>
    public QuestionView Refuse(QuestionRequest request, string reason)
    {
        lock (_gate)
        {
            var view = new QuestionView(++_last, request, RunState.Failed) { Error = reason };
            Add(new Entry(view, null));
            return view;
        }
    }

    /// <summary>Returns the remembered questions, the oldest first.</summary>
    public IReadOnlyList<QuestionView> List()
    {
        lock (_gate)
            return [.. _entries.Select(entry => entry.View)];
    }

    /// <summary>Returns the changed scenario of a question as text. Null if no valid question with that number is remembered.</summary>
    public string? ScenarioOf(int id)
    {
        PreparedQuestion? question;
        lock (_gate)
            question = _entries.Find(entry => entry.View.Id == id)?.Question;
        return question?.Inquiry.ScenarioText();
    }

    /// <summary>Cancels a question. Returns whether it was waiting or running.</summary>
    public bool Cancel(int id)
    {
        lock (_gate)
            return _entries.Find(entry => entry.View.Id == id)?.Cancel() ?? false;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            _isStopped = true;
            _entries.LastOrDefault()?.Cancel();
        }
        await _worker.ConfigureAwait(false);
    }

    private void Add(Entry added)
    {
        _entries.LastOrDefault()?.Cancel();
        _entries.RemoveAll(entry => entry.View.Request == added.View.Request);
        // Answers took long, so a question without one is forgotten first.
        if (_entries.Count == RememberedMax)
            _entries.Remove(_entries.Find(entry => entry.View.State != RunState.Done) ?? _entries[0]);
        _entries.Add(added);
    }

    private void Work()
    {
        while (Next() is { Question: { } question } entry)
        {
            QuestionView ended = Answered(entry.View, question, entry.Cancellation.Token);
            lock (_gate)
                entry.View = entry.View.State == RunState.Running ? ended : entry.View;
        }
    }

    private Entry? Next()
    {
        lock (_gate)
        {
            Entry? next = _entries.Find(entry => entry.View.State == RunState.Waiting);
            next?.View = next.View with { State = RunState.Running };
            _isWorking = next is not null;
            return next;
        }
    }

    private QuestionView Answered(QuestionView view, PreparedQuestion question, CancellationToken cancellation)
    {
        try
        {
            return view with { State = RunState.Done, Answer = _answering.Answer(question.Inquiry, RunnerFor(question), cancellation) };
        }
        catch (OperationCanceledException)
        {
            return view with { State = RunState.Cancelled };
        }
        catch (Exception problem)
        {
            // One question must not end the server. Its row shows the error.
            return view with { State = RunState.Failed, Error = Why(problem) };
        }
    }

    private static string Why(Exception problem) => problem switch
    {
        CapacityException or IOException or UnauthorizedAccessException => problem.Message,
        UnsafeProbeException => $"a simulation violated a safety property: {problem.Message}",
        _ => $"internal error: {problem.Message}",
    };

    private static IJobRunner RunnerFor(PreparedQuestion question)
    {
        var local = new LocalRunner(RunEstimate.ParallelRuns(Environment.ProcessorCount, question.Inquiry.PeakBytes, ThisMachine.Memory));
        // A link could lead out of the served folder.
        if (new DirectoryInfo(question.Cache).LinkTarget is not null)
            return local;
        try
        {
            return new CachingRunner(local, question.Cache);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return local; // The folder is read-only. The answer is the same without a cache, and only takes longer.
        }
    }

    private sealed class Entry(QuestionView view, PreparedQuestion? question)
    {
        public QuestionView View { get; set; } = view;

        /// <summary>Null if the question was refused.</summary>
        public PreparedQuestion? Question { get; } = question;

        public CancellationTokenSource Cancellation { get; } = new();

        public bool Answers(PreparedQuestion other) => View.Answer is not null && Question!.Inquiry.Repeats(other.Inquiry);

        public bool Cancel()
        {
            if (View.State > RunState.Running)
                return false;
            View = View with { State = RunState.Cancelled };
            // The simulations end on their own threads, not on this one, which holds the lock.
            _ = Cancellation.CancelAsync();
            return true;
        }
    }
}
