function scaled(bytes: number, step: number, units: string[]): string {
  let unit = 0
  for (; bytes >= 999.5 && unit < units.length - 1; unit++) bytes /= step
  return `${bytes < 9.95 && unit > 0 ? bytes.toFixed(1) : Math.round(bytes)} ${units[unit]}`
}

/** amount returns a number of bytes such as 12 kB or 1.5 GB. */
export const amount = (bytes: number) => scaled(bytes, 1000, ['B', 'kB', 'MB', 'GB', 'TB'])

/** memory returns a number of bytes in the units of Kubernetes' limits, such as 512 MiB. */
export const memory = (bytes: number) => scaled(bytes, 1024, ['B', 'KiB', 'MiB', 'GiB', 'TiB'])
