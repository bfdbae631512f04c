namespace Aurigraph.Calibration.Kernels;

/// <summary>A fixed piece of work, whose time compares machines, or one machine at different moments.</summary>
internal interface IKernel
{
    /// <summary>The name of the kernel in cost tables.</summary>
    string Key { get; }

    /// <summary>CPU time of one unit of the work, nanoseconds, measured for a few milliseconds.</summary>
    double Sample();
}
