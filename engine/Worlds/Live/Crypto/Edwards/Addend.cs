namespace Aurigraph.Live.Crypto.Edwards;

/// <summary>One point (x, y) in each lane, in the form that is cheapest to add to a <see cref="Point"/>.</summary>
internal struct Addend
{
    /// <summary>y + x, with a weight of at most 3.</summary>
    public FieldElement Sum;

    /// <summary>y - x, with a weight of at most 3.</summary>
    public FieldElement Difference;

    /// <summary>2 d x y, with a weight of at most 3.</summary>
    public FieldElement Product;
}
