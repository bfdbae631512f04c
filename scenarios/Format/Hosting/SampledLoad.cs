using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>A sample of the transactions that an application generates. Its seed is fixed, so it is the same for every run of a scenario.
/// Not thread-safe.</summary>
public sealed class SampledLoad
{
    private const int TransactionsMax = 20_000;
    private const long BytesMax = 256_000_000;

    private const int DigestedTransactions = 200;

    /// <summary>The log index of the transactions rises as if batches had this size.</summary>
    private const int TransactionsPerEntry = 10;

    private readonly IApplication _application;
    private readonly TransactionDraft _draft;
    private readonly int _kinds;
    private long _bytes;

    /// <summary>Begins a sample for a ledger with these accounts.</summary>
    public SampledLoad(IApplication application, Accounts accounts)
    {
        _draft = LoadDrafts.For(accounts, new SeededGenerator(1));
        (_application, _kinds) = (application, application.Kinds.Count);
    }

    /// <summary>The number of transactions so far.</summary>
    public int Count { get; private set; }

    /// <summary>Whether the sample is large enough: 20,000 transactions, or 256 MB.</summary>
    public bool IsComplete => Count >= TransactionsMax || _bytes >= BytesMax;

    private string Method => $"{_application.GetType().Name}.{nameof(IApplication.Generate)}";

    /// <summary>A digest of the first transactions for a small ledger. It also shows settings that a program keeps outside the
    /// application's object.</summary>
    public static string DigestOf(IApplication application)
    {
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        try
        {
            for (SampledLoad load = new(application, new Accounts(1_000, Zipf: 0)); load.Count < DigestedTransactions;)
            {
                Transaction made = load.Next();
                int[] numbers = [made.Kind, made.Signer, made.Data.Length, .. made.Writes, -1, .. made.Reads];
                digest.AppendData(MemoryMarshal.AsBytes(numbers.AsSpan()));
                digest.AppendData(Encoding.UTF8.GetBytes($"{string.Join('\0', made.WriteKeys)}\n{string.Join('\0', made.ReadKeys)}"));
                digest.AppendData(made.Data);
            }
        }
        catch (FaultyApplicationException problem)
        {
            // The generator may need another ledger. If it also fails for that of a scenario, reading the scenario reports it.
            digest.AppendData(Encoding.UTF8.GetBytes(problem.Message));
        }
        return Convert.ToHexString(digest.GetCurrentHash());
    }

    /// <summary>Generates a transaction, which is valid until the next call.</summary>
    /// <exception cref="FaultyApplicationException">The generator threw, chose a kind that does not exist, or named too many
    /// keys.</exception>
    public Transaction Next()
    {
        Count++;
        _draft.Begin(_draft.NextAccount());
        try
        {
            _application.Generate(_draft);
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            throw new FaultyApplicationException($"{Method} threw {thrown.GetType().Name} for transaction {Count} with " +
                $"{Counted.Of(_draft.AccountCount, "account")}: {thrown.Message.TrimEnd('.')}; " +
                "correct the method, or change `workload.accounts.count`", thrown);
        }
        if (_draft.Kind >= _kinds)
            throw new FaultyApplicationException($"{Method} chose kind {_draft.Kind}; choose a position in Kinds, from 0 to {_kinds - 1}");
        if (_draft.Made.KeyCount > 0 && RecordLimits.Of(_application).ProblemOf(_draft.Made) is { } problem)
            throw new FaultyApplicationException($"{Method} made an invalid transaction. {problem.TrimEnd('.')}; raise that limit");
        _bytes += CallLimits.SizeOf(_draft.Made);
        return _draft.Made with { LogIndex = 1 + (Count / TransactionsPerEntry) };
    }

    /// <summary>Like <see cref="Next()"/>, but checks that a second sample at the same position gets the same transaction.</summary>
    internal Transaction Next(SampledLoad twin)
    {
        Transaction made = Next(), again = twin.Next();
        return made.Kind == again.Kind && made.Writes.SequenceEqual(again.Writes) && made.Reads.SequenceEqual(again.Reads)
            && made.WriteKeys.SequenceEqual(again.WriteKeys) && made.ReadKeys.SequenceEqual(again.ReadKeys)
            && made.Signer == again.Signer && made.Data.SequenceEqual(again.Data)
            ? made
            : throw new FaultyApplicationException($"{Method} made two different transactions from the same random numbers; " +
                "keep no state in the application, and take every choice from the draft");
    }
}
