/*
 * wifi DELAY_MS MBIT LOSS_PERCENT
 *
 * Creates the TUN device "wifi", and sends every packet back into it as if it had crossed one radio channel: packets of both
 * directions wait for the channel, and then for the delay. Runs in user space, because many kernels lack netem.
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

enum { QUEUE_PACKETS = 8192, PACKET_BYTES = 9000 };
/* The access point drops packets that would wait for longer than this. */
static const double buffer_seconds = 0.1;

static struct packet {
  double due;
  ssize_t size;
  char bytes[PACKET_BYTES];
} queue[QUEUE_PACKETS];
static unsigned first, end;
static double delay_seconds, bytes_per_second, loss, channel_free_at;

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static void take_packets(int device) {
  for (;;) {
    struct packet *packet = &queue[end % QUEUE_PACKETS];
    packet->size = read(device, packet->bytes, PACKET_BYTES);
    if (packet->size <= 0) return;
    double time = now();
    if (channel_free_at < time) channel_free_at = time;
    if (channel_free_at - time > buffer_seconds || end - first == QUEUE_PACKETS - 1) continue;
    channel_free_at += packet->size / bytes_per_second;
    packet->due = channel_free_at + delay_seconds;
    if (drand48() >= loss) end++;
  }
}

/* Returns the seconds until the next packet is due. */
static double deliver_packets(int device) {
  for (; first != end; first++) {
    struct packet *packet = &queue[first % QUEUE_PACKETS];
    double wait = packet->due - now();
    if (wait > 0) return wait;
    if (write(device, packet->bytes, packet->size) < 0) err(1, "write");
  }
  return 60;
}

int main(int count, char **arguments) {
  if (count != 4) errx(2, "usage: wifi DELAY_MS MBIT LOSS_PERCENT");
  delay_seconds = atof(arguments[1]) / 1e3;
  bytes_per_second = atof(arguments[2]) * 1e6 / 8;
  loss = atof(arguments[3]) / 100;
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  /* A radio does not wait for a free core. */
  if (setpriority(PRIO_PROCESS, 0, -20) < 0) warn("the Wi-Fi may lag while the members are busy");

  int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK);
  struct ifreq request = {.ifr_name = "wifi", .ifr_flags = IFF_TUN | IFF_NO_PI};
  if (device < 0 || ioctl(device, TUNSETIFF, &request) < 0) err(1, "/dev/net/tun");
  puts("ready");
  fflush(stdout);

  for (;;) {
    take_packets(device);
    double wait = deliver_packets(device);
    struct timespec limit = {.tv_sec = wait, .tv_nsec = (wait - (time_t)wait) * 1e9};
    ppoll(&(struct pollfd){.fd = device, .events = POLLIN}, 1, &limit, NULL);
  }
}
