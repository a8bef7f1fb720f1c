/** The price list, which is in millisatoshis, and what it comes to. */

export const HOURS_PER_MONTH = 730;

export type Prices = Record<string, number | undefined>;

const METERS: Record<string, [title: string, unit: string]> = {
  cpu: ['CPU', 'core-hour'],
  memory: ['Memory', 'GiB-hour'],
  disk: ['Volumes', 'GiB-hour'],
  network: ['Traffic', 'GiB'],
  'unused-cpu': ['Reserved CPU that is not used', 'core-hour'],
  'unused-memory': ['Reserved memory that is not used', 'GiB-hour'],
  registry: ['Images and models', 'GiB-hour'],
  gpu: ['GPU', 'hour'],
  tee: ['Confidential VM', 'hour'],
};

/** The priced items other than tokens, in the order of METERS. */
export function priceRows(prices: Prices): { title: string; unit: string; msat: number }[] {
  return Object.entries(METERS).flatMap(([meter, [title, unit]]) =>
    Object.entries(prices).flatMap(([item, msat]) =>
      msat && item.split('/')[0] === meter ? { title: title + item.slice(meter.length).replace('/', ' '), unit, msat } : [],
    ),
  );
}

export interface Usage {
  cores: number;
  memoryGibibytes: number;
  diskGibibytes: number;
  trafficGibibytes: number;
}

export function satoshisPerMonth({ cpu = 0, memory = 0, disk = 0, network = 0 }: Prices, usage: Usage): number {
  const msatPerHour = usage.cores * cpu + usage.memoryGibibytes * memory + usage.diskGibibytes * disk;
  return Math.ceil((msatPerHour * HOURS_PER_MONTH + usage.trafficGibibytes * network) / 1000);
}
