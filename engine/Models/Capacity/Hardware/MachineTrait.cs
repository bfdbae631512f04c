namespace Aurigraph.Capacity.Hardware;

/// <summary>A trait of a machine that an order has only on request.</summary>
public enum MachineTrait
{
    /// <summary>Its cores have their full speed only for bursts.</summary>
    Bursting,

    /// <summary>It has an Arm processor, whereas the costs were measured on x86-64.</summary>
    Arm,

    /// <summary>Its local disks are erased when it stops.</summary>
    ErasedDisks,
}
