namespace Aurigraph.Applications.Mixes;

/// <summary>What a transaction of one kind does with records. The numbers are not negative, and are means if they describe an application.
/// The default stands for no records.</summary>
/// <param name="Reads">The records that it only reads.</param>
/// <param name="Changes">The existing records that it reads and replaces.</param>
/// <param name="Creates">The records that it adds to the ledger.</param>
/// <param name="KeyBytes">The size of a key.</param>
/// <param name="ValueBytes">The size of a value.</param>
public readonly record struct RecordUse(double Reads, double Changes, double Creates, int KeyBytes, int ValueBytes)
{
    /// <summary>The records that it removes from the ledger.</summary>
    public double Deletes { get; init; }

    /// <summary>The records that it names.</summary>
    public double Named => Reads + Changes + Creates + Deletes;

    /// <summary>The records to which it gives a value.</summary>
    public double Written => Changes + Creates;

    /// <summary>The size of a record with its key.</summary>
    public int RowBytes => KeyBytes + ValueBytes;
}
