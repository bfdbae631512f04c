namespace Aurigraph.Applications;

/// <summary>The transaction logic of a ledger. Each account has one 64-bit value, which starts at 1,000,000. An application can also keep
/// records, which have a text as their key and bytes as their value. The node takes care of ordering, storage, signatures and nonces.
/// <para>The code is trusted, and runs without a sandbox. Several threads call it at once, so it must keep no state of its own. It must
/// give the same results on every machine, so it must not use clocks, files or random numbers of its own.</para></summary>
public interface IApplication
{
    /// <summary>The name by which a scenario selects it: lower-case letters, digits and hyphens.</summary>
    string Name { get; }

    /// <summary>At least 1. Raise it whenever <see cref="Execute"/> can give another result: nodes refuse peers of another
    /// version. To move a ledger to the new version, keep the old code as <see cref="Previous"/>.</summary>
    int Version { get; }

    /// <summary>The application as it was before this version, with the same name and a lower version; null if there is none. It
    /// executes the log entries that the scenario's <c>execution.earlierVersions</c> assigns to it.</summary>
    IApplication? Previous => null;

    /// <summary>The names of its kinds of transactions in results and thresholds; 1 to 32 names.</summary>
    IReadOnlyList<string> Kinds { get; }

    /// <summary>Whether the values of all accounts always add up to their initial total. A transaction that would change the total is
    /// then invalid, and nodes check the total at each checkpoint.</summary>
    bool KeepsTotal => false;

    /// <summary>The largest value of a record in bytes, at most 1,048,576. With 0, the application has no records.</summary>
    int RecordBytesMax => 0;

    /// <summary>The most keys that a transaction names, from 1 to 128.</summary>
    int KeysMax => 4;

    /// <summary>The largest value that a kind of transaction uses, from 0 to <see cref="RecordBytesMax"/> bytes. Batches are cut so that
    /// the records that they name fit into 8 MB, so a lower limit for a frequent kind allows larger batches. A transaction that writes a
    /// larger value is invalid. It can still read one, but more slowly.</summary>
    /// <param name="kind">The position of the kind in <see cref="Kinds"/>.</param>
    int RecordBytesMaxOf(int kind) => RecordBytesMax;

    /// <summary>Writes the state that a new ledger starts with. Each node runs it for itself, so it must always write the same. Only the
    /// version that executes the first log entry is asked.</summary>
    void SetUp(InitialState state)
    {
    }

    /// <summary>Makes the next transaction of the load: chooses its kind, names its accounts and keys, and adds its data.</summary>
    void Generate(TransactionDraft draft);

    /// <summary>Executes a transaction. If it throws, or uses an account or a key that the transaction does not name, the transaction
    /// is invalid and changes nothing.</summary>
    /// <param name="transaction">The transaction. A client may have sent any accounts, keys and data.</param>
    /// <param name="values">The values of its accounts and records.</param>
    /// <returns>False to decline the transaction, which then changes nothing.</returns>
    bool Execute(Transaction transaction, AccountValues values);

    /// <summary>States what must be true of every transaction that took effect. Simulations in full detail check it.</summary>
    /// <param name="transaction">The transaction.</param>
    /// <param name="before">The values of its accounts and records before it ran.</param>
    /// <param name="after">Their values afterwards.</param>
    bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after);
}
